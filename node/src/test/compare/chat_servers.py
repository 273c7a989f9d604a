"""Three nodes of DChat, and three of ejabberd with their PostgreSQL, each with accounts user0, user1 and so on."""

import concurrent.futures
import contextlib
import glob
import json
import os
import shlex
import shutil
import signal
import socket
import subprocess
import time

from chat_clients import DChatClient, XmppClient
from servers import HOST, PASSWORD, DChat, Failure, call, spawn


class DChatCluster(DChat):
    """Started by a checkout's launcher, so it has that version's JVM options and startup cache."""

    client = DChatClient

    def __init__(self, label, folder, port, cleanup, accounts, checkout, java_options):
        # Signing in isn't compared. By default, every account would be in every new room.
        settings = ["argon2id.memory-kib=64", f"limits.registrations.at-once={accounts}", "new-rooms=directory"]
        options = " ".join([*java_options, *(f"-Ddchat.accounts.{setting}" for setting in settings)])
        # If the launcher has to rebuild, it mustn't train a cache during the measurement.
        environment = ["env", "DCHAT_TRAIN=0", f"DCHAT_JAVA_OPTS={options}"]
        super().__init__(label, folder, port, [*environment, checkout / "dchat", "node"])
        cleanup.callback(self.close)
        self.start()
        self.pids = [process.pid for process in self.processes]
        leader = self.leader()
        self.tokens = {}
        for number in range(accounts):
            account = json.dumps({"name": f"user{number}", "password": PASSWORD})
            self._insist(leader, "POST", "/v1/accounts", account)
            self.tokens[f"user{number}"] = self._insist(leader, "POST", "/v1/session", account)["token"]

    def join(self, name, room, port):
        for path in f"/v1/rooms/{room}", f"/v1/rooms/{room}/members/me":
            self._insist(port, "PUT", path, headers={"Authorization": f"Bearer {self.tokens[name]}"})

    def victim(self, room):
        """Returns the process id of the leader."""
        return next(pid for pid, port in zip(self.pids, self.ports) if self.status(port).get("role") == "leader")

    def term(self):
        return max(self.status(port).get("term", 0) for port in self.ports)

    def history(self, room):
        """Returns the numbers of the room's stored messages."""
        port = next(port for port in self.ports if self.status(port))
        return [int(message["text"][:8]) for message in self._insist(port, "GET", f"/messages?room={room}")]

    def _insist(self, port, method, path, body=None, headers=()):
        for _ in range(100):
            if answer := call(port, method, path, body, headers):
                return answer
            time.sleep(0.3)
        raise Failure(f"{self.label} keeps refusing {method} {path}.")


class Ejabberd:
    """Joined through Mnesia, with accounts, rooms and archives in one shared PostgreSQL, which may have standbys."""

    client = XmppClient

    def __init__(self, folder, port, cleanup, accounts, erlang_options, replicated):
        if not (installed := glob.glob("/usr/lib/*/ejabberd-*")):
            raise Failure("Install the Debian packages ejabberd, erlang-p1-pgsql and postgresql.")
        self.ports = [port + node for node in range(3)]
        self.pids = []
        self._folder = folder
        self._cleanup = cleanup
        self._sql_port = port + 3
        self._standbys = {"standby1": port + 8, "standby2": port + 9} if replicated else {}
        mapper = cleanup.enter_context(socket.create_server((HOST, port + 4)))
        environment = {
            "PATH": f"{max(glob.glob('/usr/lib/postgresql/*/bin'))}:{os.defpath}",
            "HOME": str(folder),
            "ERL_LIBS": os.path.dirname(installed[0]),
            "ERL_EPMD_PORT": str(port + 4),
            "PGHOST": HOST,
            "PGPORT": str(self._sql_port),
            "PGUSER": "postgres",
            "PGPASSWORD": PASSWORD,
        }
        self._process = {"cwd": folder, "env": environment}
        folder.mkdir(mode=0o700)
        if os.geteuid() == 0:  # PostgreSQL refuses to run as root.
            folder.parent.chmod(0o711)
            shutil.chown(folder, "nobody")
            self._process |= {"user": "nobody", "group": "nogroup", "extra_groups": []}
        self._run("sh", "-c", "umask 077; tee password > .erlang.cookie", feed=PASSWORD)
        self._start_database()
        if replicated:
            self._verify_synchronous_commits()
        # epmd inherits its socket, because it would otherwise listen on ::1 as well.
        self._spawn(["sh", "-c", "LISTEN_PID=$$ LISTEN_FDS=1 exec epmd -systemd 3<&0"], stdin=mapper)
        for node in range(3):
            self._start_node(node, accounts, erlang_options)
        started = "true = lists:keymember(ejabberd, 1, application:which_applications())"
        name = '<<"user", (integer_to_binary(N))/binary>>'
        register = f'ejabberd_auth:try_register({name}, <<"localhost">>, <<"{PASSWORD}">>)'
        self._erlang(0, f"{started}, [ok = {register} || N <- lists:seq(0, {accounts - 1})]")
        for node in 1, 2:
            self._erlang(node, f"{started}, ok = ejabberd_cluster:join('node0@{HOST}')")

    def victim(self, room):
        """Returns the process id of the node that hosts the room."""
        find = f'{{ok, Room}} = mod_muc:find_online_room(<<"{room}">>, <<"conference.localhost">>)'
        return int(self._erlang(0, f"{find}, rpc:call(node(Room), os, getpid, [])").split('"')[1])

    def history(self, room):
        """Returns the numbers of the room's stored messages."""
        query = f"select left(txt, 8) from archive where username = '{room}@conference.localhost'"
        return [int(number) for number in self._sql(query).split()]

    def verify_standbys(self):
        """Fails unless every standby is streaming and belongs to the quorum."""
        query = "select count(*) from pg_stat_replication where state = 'streaming' and sync_state = 'quorum'"
        self._sql(query, expect=f"{len(self._standbys)}\n")

    def _start_database(self):
        self._run("initdb", "-D", "sql", "-U", "postgres", "-A", "md5", "--pwfile=password", "-EUTF8", "--no-locale")
        quorum = f"ANY 1 ({', '.join(self._standbys)})" if self._standbys else ""
        self._start_postgres("sql", self._sql_port, f"synchronous_standby_names={quorum}")
        for name, port in self._standbys.items():
            # Without a slot, a standby that falls behind could lose its place and stop costing anything.
            self._run("pg_basebackup", "-D", name, "--write-recovery-conf", "-c", "fast", "--create-slot", "-S", name)
            self._start_postgres(name, port, f"cluster_name={name}")
        self._run("psql", "-f", "/usr/share/ejabberd/sql/pg.sql")

    def _start_postgres(self, folder, port, setting):
        self._spawn(["postgres", "-D", folder, "-h", HOST, "-p", port, "-k", "", "-c", setting], stop=signal.SIGQUIT)
        durable = "select current_setting('fsync'), current_setting('synchronous_commit')"
        self._sql(durable, port, expect="on|on\n")

    def _verify_synchronous_commits(self):
        """Fails unless a commit waits while both standbys are frozen, and either one is enough to complete it."""
        self.verify_standbys()
        receivers = [int(self._sql("select pid from pg_stat_wal_receiver", port)) for port in self._standbys.values()]
        for first in receivers:
            with concurrent.futures.ThreadPoolExecutor() as background, contextlib.ExitStack() as thaw:
                for pid in receivers:
                    thaw.callback(os.kill, pid, signal.SIGCONT)
                    os.kill(pid, signal.SIGSTOP)
                commit = background.submit(self._sql, "create table probe (); drop table probe")
                self._sql("select count(*) from pg_stat_activity where wait_event = 'SyncRep'", expect="1\n")
                if concurrent.futures.wait([commit], timeout=1).done:
                    raise Failure("PostgreSQL confirmed a commit that no standby had flushed.")
                os.kill(first, signal.SIGCONT)
                if concurrent.futures.wait([commit], timeout=20).not_done:
                    raise Failure("PostgreSQL didn't confirm a commit although one standby was running.")
                commit.result()
        print("  verified: a commit waits for either of two standbys")

    def _start_node(self, node, accounts, erlang_options):
        port = self.ports[node]
        room = {"persistent": True, "mam": True, "presence_broadcast": [], "max_users": accounts}
        config = {
            "hosts": ["localhost"],
            "loglevel": "warning",
            "acme": {"auto": False},
            "s2s_access": "none",
            "listen": [{"module": "ejabberd_c2s", "ip": HOST, "port": port, "shaper": "none", "backlog": 1024}],
            "default_db": "sql",
            "sql_type": "pgsql",
            "sql_server": HOST,
            "sql_port": self._sql_port,
            "sql_database": "postgres",
            "sql_username": "postgres",
            "sql_password": PASSWORD,
            "modules": {"mod_mam": {}, "mod_muc": {"max_users": accounts, "default_room_options": room}},
        }
        (self._folder / f"{node}.yml").write_text(json.dumps(config))
        self._spawn([
            *("env", f"EJABBERD_CONFIG_PATH={node}.yml", f"EJABBERD_LOG_PATH={node}.log"),
            *("erl", "-noinput", "-name", f"node{node}@{HOST}", "-start_epmd", "false"),
            *("-mnesia", "dir", f'"mnesia{node}"'),
            *("-kernel", "inet_dist_use_interface", "{127,0,0,1}", "inet_dist_listen_min", str(port + 5)),
            *erlang_options,
            *("-s", "ejabberd"),
        ])

    def _spawn(self, command, stop=signal.SIGKILL, stdin=subprocess.DEVNULL):
        with open(self._folder / "output", "a") as log:
            process = spawn(command, stdin=stdin, stdout=log, stderr=log, **self._process)
        self._cleanup.callback(process.wait)
        self._cleanup.callback(process.send_signal, stop)
        self.pids.append(process.pid)

    def _run(self, *command, feed="", expect=""):
        """Repeats a command until it succeeds, because its server may still be starting."""
        for _ in range(60):
            done = subprocess.run(command, input=feed, text=True, capture_output=True, timeout=90, **self._process)
            if done.returncode == 0 and done.stdout.startswith(expect):
                return done.stdout
            time.sleep(1)
        log = self._folder / "output"
        tail = log.read_text()[-2000:] if log.exists() else ""
        raise Failure(f"{shlex.join(command)}: {done.stdout}{done.stderr}{tail}")

    def _sql(self, query, port=None, expect=""):
        return self._run("psql", "-p", str(port or self._sql_port), "-Atc", query, expect=expect)

    def _erlang(self, node, code):
        address = f"{HOST}:{self.ports[node] + 5}"
        return self._run("erl_call", "-address", address, "-e", feed=code + ".\n", expect="{ok,")
