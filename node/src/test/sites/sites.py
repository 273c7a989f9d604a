#!/usr/bin/env python3
"""Runs trials on three nodes with slow lines between them. Needs Linux, root, gcc and iproute2.

The exit code is 1 if a trial falls short. The method is in node/docs/develop/benchmarks.md.
"""

import argparse
import contextlib
import pathlib
import shutil
import signal
import sys
import tempfile

import latencies
from dchat_cluster import CHECKOUT, DChatCluster
from etcd_cluster import EtcdCluster
from network import Line, Network
from trials import failover, messages, soak, upload
from waiting import Failure, for_seconds

# Each trial prints its figures, and yields a sentence for each aim that it misses.
TRIALS = {
    "messages": messages,
    "upload": upload,
    "failover": failover,
    "soak": soak,
}
ETCD_TRIALS = ["messages", "failover"]
STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGALRM)


def parse_options():
    parser = argparse.ArgumentParser(
        description=__doc__,
        epilog="trials:\n" + "\n".join(f"  {name:12} {trial.__doc__}" for name, trial in TRIALS.items()),
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    add = parser.add_argument
    add("trials", nargs="*", metavar="TRIAL", help="default: messages, upload and failover")
    add("--rtt", type=float, default=80, metavar="MS", help="round trip (default: 80)")
    add("--jitter", type=float, metavar="MS", help="random extra delay per direction, at most (default: rtt / 40)")
    add("--mbit", type=float, default=20, help="bandwidth per line and direction (default: 20)")
    add("--loss", type=float, default=0, metavar="PERCENT", help="lost packets per direction (default: 0)")
    add("--tcp", metavar="NAME", help="congestion control, such as cubic or bbr (default: this machine's)")
    add("--node", type=pathlib.Path, default=CHECKOUT, metavar="PATH", help="another checkout, or a node's jar")
    add("--etcd", action="store_true", help="measure etcd instead (messages and failover)")
    add("--data", type=pathlib.Path, metavar="DIR", help="keep the nodes' data here, and use it again")
    add("--warmup", type=float, default=10, metavar="SECONDS", help="messages before the first trial (default: 10)")
    add("--upload-mib", type=int, default=20, metavar="MIB", help="upload: the file's size (default: 20)")
    add("--minutes", type=float, default=60, help="soak: its length (default: 60)")
    add("--allow-elections", action="store_true", help="soak: for a machine that is busy with other work")
    options = parser.parse_intermixed_args()

    known = ETCD_TRIALS if options.etcd else TRIALS
    options.trials = options.trials or [name for name in ("messages", "upload", "failover") if name in known]
    options.jitter = options.rtt / 40 if options.jitter is None else options.jitter
    if not set(options.trials) <= set(known):
        parser.error(f"choose trials from {', '.join(known)}")
    if min(options.rtt, options.jitter, options.loss) < 0 or options.loss >= 100:
        parser.error("--rtt, --jitter and --loss can't be negative, and --loss must be below 100")
    if min(options.mbit, options.minutes, options.upload_mib) <= 0:
        parser.error("--mbit, --minutes and --upload-mib must be positive")
    if not options.node.exists():
        parser.error(f"{options.node} doesn't exist")
    return options


def time_limit(name, options):
    """Returns the seconds after which a trial is given up."""
    return 900 + (int(options.minutes * 60) if name == "soak" else 0)


def stop(number, _frame):
    raise Failure("the time limit was reached" if number == signal.SIGALRM else "the run was interrupted")


def run_trials(options, work, cleanup):
    """Yields shortfalls."""
    signal.alarm(900)
    network = Network(Line(options.rtt, options.jitter, options.mbit, options.loss), options.tcp, work)
    cleanup.callback(network.close)
    data = options.data.resolve() if options.data else work / "data"
    data.mkdir(parents=True, exist_ok=True)
    if options.etcd:
        cluster = EtcdCluster(network, data, work)
    else:
        cluster = DChatCluster(network, data, work, options.node.resolve())
    cleanup.callback(cluster.close)
    cluster.open()
    latencies.measure(cluster, cluster.leader(), 10, for_seconds(options.warmup))
    print(f"{cluster}, {network.line}, TCP {network.congestion_control}, term {cluster.term()}")
    for name in options.trials:
        signal.alarm(time_limit(name, options))
        for shortfall in TRIALS[name].run(cluster, options):
            # The aims are DChat's.
            if not options.etcd:
                yield f"{name}: {shortfall}"


def main():
    options = parse_options()
    sys.stdout.reconfigure(line_buffering=True)
    work = pathlib.Path(tempfile.mkdtemp(prefix="dchat-sites-"))
    print(f"The nodes' logs are in {work}. They are kept if a trial falls short.")
    shortfalls = []
    with contextlib.ExitStack() as cleanup:
        cleanup.callback(shutil.rmtree, work / "data", ignore_errors=True)
        for number in STOP_SIGNALS:
            # nohup ignores SIGHUP on purpose.
            if number != signal.SIGHUP or signal.getsignal(number) != signal.SIG_IGN:
                signal.signal(number, stop)
        try:
            for shortfall in run_trials(options, work, cleanup):
                shortfalls.append(shortfall)
        except Failure as failure:
            shortfalls.append(str(failure))
        finally:
            for number in STOP_SIGNALS:
                signal.signal(number, signal.SIG_IGN)
    for shortfall in shortfalls:
        print(f"FALLS SHORT: {shortfall}")
    if not shortfalls:
        shutil.rmtree(work)
    return 1 if shortfalls else 0


if __name__ == "__main__":
    sys.exit(main())
