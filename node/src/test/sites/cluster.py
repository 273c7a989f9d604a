"""One server process in each site."""

import abc
import os
import signal
import subprocess

from client import Client
from network import SITES
from waiting import Failure, until


class Cluster(abc.ABC):
    def __init__(self, network, data, logs):
        self.network = network
        self.client = Client(network)
        self._data = data
        self._logs = logs
        self._processes = {}
        self._frozen = set()

    @abc.abstractmethod
    def command(self, site):
        """Returns the command that runs the site's node."""

    @abc.abstractmethod
    def leads(self, site):
        """Returns whether the node considers itself the leader."""

    @abc.abstractmethod
    def term_of(self, site):
        """Returns the node's term, or 0 if it doesn't respond."""

    @abc.abstractmethod
    def post(self, site, timeout=30):
        """Writes 200 bytes, and returns whether they were acknowledged."""

    def environment(self):
        return {}

    def folder(self, site):
        return self._data / f"n{site}"

    def log(self, site):
        return self._logs / f"n{site}.log"

    def open(self):
        for site in SITES:
            self.start(site)
        self.leader()

    def start(self, site):
        """Call it on the main thread: the kernel kills the node when the calling thread ends."""
        with self.log(site).open("ab") as log, self.network.inside(site):
            self._processes[site] = subprocess.Popen(
                ["setpriv", "--pdeathsig", "KILL", *self.command(site)],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                env=os.environ | self.environment(),
                process_group=0,
            )

    def kill(self, site):
        self._processes[site].kill()
        self._processes.pop(site).wait()

    def freeze(self, site):
        self._frozen.add(site)
        self._processes[site].send_signal(signal.SIGSTOP)

    def thaw(self, site):
        self._processes[site].send_signal(signal.SIGCONT)
        self._frozen.remove(site)

    def running(self):
        for site, process in list(self._processes.items()):
            if process.poll() is not None:
                raise Failure(f"n{site} exited with code {process.returncode}; see {self.log(site)}")
        return [site for site in self._processes if site not in self._frozen]

    def leader(self):
        return until(lambda: [site for site in self.running() if self.leads(site)], 180, "no leader")[0]

    def follower(self):
        return (self.leader() + 1) % len(SITES)

    def term(self):
        return max(self.term_of(site) for site in self.running())

    def close(self):
        for site in list(self._processes):
            self.kill(site)
