"""etcd with its default settings, for comparison."""

import base64
import uuid

from client import PORT
from cluster import Cluster
from network import SITES, address


class EtcdCluster(Cluster):
    def __str__(self):
        return "etcd"

    def command(self, site):
        clients, peers = f"http://{address(site)}:{PORT}", f"http://{address(site)}:2380"
        return [
            "etcd",
            f"--name=n{site}",
            f"--data-dir={self.folder(site)}",
            f"--listen-client-urls={clients}",
            f"--advertise-client-urls={clients}",
            f"--listen-peer-urls={peers}",
            f"--initial-advertise-peer-urls={peers}",
            "--initial-cluster=" + ",".join(f"n{each}=http://{address(each)}:2380" for each in SITES),
        ]

    def leads(self, site):
        status = self._status(site)
        return "leader" in status and status["leader"] == status["header"]["member_id"]

    def term_of(self, site):
        return int(self._status(site).get("raftTerm", 0))

    def post(self, site, timeout=30):
        pair = {"key": base64.b64encode(uuid.uuid4().bytes).decode(), "value": base64.b64encode(b"x" * 200).decode()}
        return self.client.call(site, "POST", "/v3/kv/put", pair, timeout=timeout).ok

    def _status(self, site):
        return self.client.call(site, "POST", "/v3/maintenance/status", {}, timeout=3).json()
