"""HTTP requests to a node, from the node's own site."""

import http.client
import json
import select
import threading
import typing

from network import address

PORT = 9000


class Response(typing.NamedTuple):
    status: int  # 0 if there was no response
    body: bytes

    @property
    def ok(self):
        return 200 <= self.status < 300

    def json(self):
        """Returns the object in a successful response, or an empty one."""
        return json.loads(self.body) if self.ok else {}

    def __str__(self):
        return f"{self.status or 'no response:'} {self.body[:300].decode(errors='replace')}"


class Client:
    """Keeps one connection per thread and site."""

    def __init__(self, network):
        self._network = network
        self._threads = threading.local()

    def call(self, site, method, path, body=None, token=None, timeout=30):
        connection = vars(self._threads).setdefault(site, http.client.HTTPConnection(address(site), PORT, timeout))
        data = json.dumps(body).encode() if isinstance(body, dict) else body
        try:
            # An idle connection is readable only if the node has closed it.
            if connection.sock is None or select.select([connection.sock], [], [], 0)[0]:
                connection.close()
                with self._network.inside(site):
                    connection.connect()
            connection.sock.settimeout(timeout)
            connection.request(method, path, data, {"Authorization": f"Bearer {token}"} if token else {})
            response = connection.getresponse()
            return Response(response.status, response.read())
        except (OSError, http.client.HTTPException) as error:
            connection.close()
            return Response(0, str(error).encode())
