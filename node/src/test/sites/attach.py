"""Routes the traffic between existing network namespaces over slow lines, until standard input is closed.

    attach.py NAMESPACE_FILE=ADDRESS...

The addresses must end in 1, 2 and so on. Standard input sets the lines; see lines.c.
"""

import ctypes
import fcntl
import os
import pathlib
import struct
import subprocess
import sys
import tempfile

CLONE_NEWNET = 0x40000000
TUNSETIFF = 0x400454CA
IFF_TUN_NO_PI = 0x1001

hosts = dict(argument.split("=") for argument in sys.argv[1:])
devices = []
for namespace, address in hosts.items():
    if ctypes.CDLL(None).setns(os.open(namespace, os.O_RDONLY), CLONE_NEWNET) != 0:
        sys.exit(f"can't enter {namespace}")
    devices.append(os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK))
    fcntl.ioctl(devices[-1], TUNSETIFF, struct.pack("16sH22x", b"line", IFF_TUN_NO_PI))
    subprocess.run("ip link set line up txqueuelen 5000".split(), check=True)
    for other in set(hosts.values()) - {address}:
        subprocess.run(f"ip route add {other} dev line src {address}".split(), check=True)

with tempfile.TemporaryDirectory() as work:
    program = pathlib.Path(work, "lines")
    subprocess.run(["gcc", "-O2", "-o", program, pathlib.Path(__file__).with_name("lines.c")], check=True)
    print("ready", flush=True)
    subprocess.run([program, *map(str, devices)], pass_fds=devices, check=True)
