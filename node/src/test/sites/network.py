"""Three sites: network namespaces that reach only each other, through the program in lines.c.

The namespaces have no names, so the kernel removes them with the last process that uses them.
"""

import contextlib
import ctypes
import dataclasses
import fcntl
import os
import pathlib
import struct
import subprocess

SITES = range(3)
SUBNET = "10.77.0.0/24"

_DEVICE = "line"
_OWN_NAMESPACE = "/proc/thread-self/ns/net"
_CLONE_NEWNET = 0x40000000
_TUNSETIFF = 0x400454CA
_IFF_TUN_NO_PI = 0x1001
_libc = ctypes.CDLL(None, use_errno=True)


@dataclasses.dataclass(frozen=True)
class Line:
    """The connection between any two sites. Jitter and loss apply to each direction."""

    rtt_ms: float
    jitter_ms: float
    mbit: float
    loss_percent: float

    def seconds_for(self, size):
        return size * 8 / (self.mbit * 1e6)

    def __str__(self):
        return (
            f"round trip {self.rtt_ms:g} ms, jitter {self.jitter_ms:g} ms, "
            f"{self.mbit:g} Mbit/s, {self.loss_percent:g} % loss"
        )


def address(site):
    return f"10.77.0.{site + 1}"


def _check(result):
    if result != 0:
        raise OSError(ctypes.get_errno(), "network namespaces need root and kernel support")


def _ip(arguments):
    subprocess.run(["ip", *arguments.split()], check=True)


class Network:
    def __init__(self, line, congestion_control, work):
        program = work / "lines"
        subprocess.run(["gcc", "-O2", "-o", program, pathlib.Path(__file__).with_name("lines.c")], check=True)
        default = pathlib.Path("/proc/sys/net/ipv4/tcp_congestion_control").read_text().strip()
        self.congestion_control = congestion_control or default
        self._home = os.open(_OWN_NAMESPACE, os.O_RDONLY)
        self._namespaces, devices = zip(*(self._create_site(site) for site in SITES), strict=True)
        self._lines = subprocess.Popen(
            [program, *map(str, devices)], stdin=subprocess.PIPE, pass_fds=devices, process_group=0
        )
        self._set(line)

    def _create_site(self, site):
        _check(_libc.unshare(_CLONE_NEWNET))
        try:
            device = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
            fcntl.ioctl(device, _TUNSETIFF, struct.pack("16sH22x", _DEVICE.encode(), _IFF_TUN_NO_PI))
            _ip("link set lo up")
            _ip(f"link set {_DEVICE} up txqueuelen 5000")
            _ip(f"address add {address(site)}/32 dev {_DEVICE}")
            _ip(f"route add {SUBNET} dev {_DEVICE} congctl {self.congestion_control}")
            return os.open(_OWN_NAMESPACE, os.O_RDONLY), device
        finally:
            _check(_libc.setns(self._home, _CLONE_NEWNET))

    def delay_only(self, site, rtt_ms):
        """Gives the lines of one site this round trip, and the others none."""
        self._set(dataclasses.replace(self.line, rtt_ms=rtt_ms), site + 1)

    def _set(self, line, device=""):
        self.line = line
        row = f"{line.rtt_ms / 2} {line.jitter_ms} {line.mbit} {line.loss_percent} {device}\n"
        self._lines.stdin.write(row.encode())
        self._lines.stdin.flush()

    @contextlib.contextmanager
    def inside(self, site):
        """Sockets and processes that this thread creates in the block belong to the site."""
        _check(_libc.setns(self._namespaces[site], _CLONE_NEWNET))
        try:
            yield
        finally:
            _check(_libc.setns(self._home, _CLONE_NEWNET))

    def close(self):
        self._lines.kill()
        self._lines.wait()
