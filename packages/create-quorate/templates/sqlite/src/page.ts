// The web page served at `/`. It lists the latest bookings and updates live as they change.

export const page = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Bookings</title>
<h1>Latest bookings</h1>
<p id="status" role="status">Connecting…</p>
<ul id="bookings"></ul>
<script type="module">
  const status = document.querySelector("#status");
  const list = document.querySelector("#bookings");

  function itemOf({ seat, guest }) {
    const item = document.createElement("li");
    item.textContent = "Seat " + seat + ": " + guest;
    return item;
  }

  function connect() {
    const events = new EventSource("/live/bookings");
    events.onmessage = ({ data }) => {
      status.textContent = "Live";
      list.replaceChildren(...JSON.parse(data).map(itemOf));
    };
    events.onerror = () => {
      status.textContent = "Reconnecting… The list may be out of date.";
      // Reconnect manually, because EventSource gives up on a load balancer error such as a 502.
      events.close();
      setTimeout(connect, 1000);
    };
  }

  connect();
</script>
</html>`;
