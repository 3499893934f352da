// Quorate's options for overlapping deploys.
export default { voters: 1 };
