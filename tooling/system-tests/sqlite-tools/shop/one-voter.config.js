// Quorate options for deployments in which the old and new processes overlap.
export default { voters: 1 };
