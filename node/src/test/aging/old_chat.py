"""Fills an empty chat with five years of history: rooms, direct messages, threads and files.

The first four years, 80 % of the messages and files, are imported with their dates, so retention=360d erases them.
The last year is posted with today's date. Files are random bytes: 70 % have 5-150 kB, 27 % up to 2 MB, and 3 % up to
20 MB. The seed fixes names, texts and sizes.
"""

import http.client
import itertools
import json
import math
import random
import threading
import time
import urllib.parse
import uuid
from concurrent.futures import ThreadPoolExecutor

OWNER, AWAY = "p000", "p001"
YEAR = 365 * 86_400_000
IMPORTED, DIRECT = 0.8, 0.2  # shares of all messages
SYLLABLES = "ba de fi go ku la me ni po ru sa te vi wo zu an el in or us".split()
WORDS = ["the", "deploy", "meeting", "customer", "invoice"] + ["".join(s) for s in itertools.product(SYLLABLES, repeat=3)]
WORD_WEIGHTS = list(itertools.accumulate(1 / rank for rank in range(1, len(WORDS) + 1)))


class OldChat:
    def __init__(self, url, admin_token, messages, file_bytes, people=200, rooms=300, seed=7, password="five years in the office"):
        self.url, self.admin_token = urllib.parse.urlsplit(url), admin_token
        self.messages, self.file_bytes, self.seed, self.password = messages, file_bytes, seed, password
        self.people = [f"p{number:03}" for number in range(people)]
        self.rooms = [f"room-{number:03}" for number in range(rooms)]
        self.private = set(self.rooms[5::6])
        weights = [1 / (rank + 3) for rank in range(rooms)]
        self.share = {room: weight / sum(weights) for room, weight in zip(self.rooms, weights)}
        rng = self.random_for("people")
        self.writers = {room: sorted({*rng.sample(self.people[2:], min(people - 2, 15)), *([AWAY] * (number % 4 == 0))})
                        for number, room in enumerate(self.rooms)}
        self.pairs = sorted({tuple(sorted(rng.sample(self.people, 2))) for _ in range(people * 4)})
        self.tokens, self.local, self.now = {}, threading.local(), int(time.time() * 1000)

    def random_for(self, purpose):
        """Each task has its own generator, so the order of threads doesn't change the content."""
        return random.Random(f"{self.seed}/{purpose}")

    def call(self, method, path, body=None, user=None):
        """Sends a request as this user, or with the admin token. Repeats it while the cluster is busy."""
        data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        headers = {"Content-Type": "application/json", "Prefer": "dchat-not-leader=forward"}
        if user != "":
            headers["Authorization"] = "Bearer " + (self.tokens[user] if user else self.admin_token)
        for _ in range(120):
            if not getattr(self.local, "connection", None):
                kind = http.client.HTTPSConnection if self.url.scheme == "https" else http.client.HTTPConnection
                self.local.connection = kind(self.url.netloc, timeout=120)
            try:
                self.local.connection.request(method, path, data, headers)
                response = self.local.connection.getresponse()
                status, answer = response.status, response.read()
            except (OSError, http.client.HTTPException):
                self.local.connection, status = None, 503
            if status < 300:
                return json.loads(answer or "{}")
            if status not in (429, 503, 504):
                raise SystemExit(f"{method} {path}: {status} {answer.decode()}")
            time.sleep(0.5)
        raise SystemExit(f"{method} {path}: the cluster stays busy")

    def register(self, name):
        credentials = {"name": name, "password": self.password}
        code = self.call("POST", "/v1/invitations", {"uses": 1})["code"]
        self.call("POST", "/v1/accounts", {**credentials, "invitation": code}, "")
        self.tokens[name] = self.call("POST", "/v1/session", credentials, "")["token"]

    def upload(self, rng, size, user):
        file_id = new_id(rng)
        self.call("PUT", f"/v1/files/{file_id}?name={rng.choice(WORDS)}.bin", rng.randbytes(size), user)
        return file_id

    def file_sizes(self, purpose, total):
        rng, sizes = self.random_for(purpose), []
        while total > 0:
            low, high = rng.choices([(5e3, 150e3), (150e3, 2e6), (2e6, 20e6)], [70, 27, 3])[0]
            sizes.append(min(total, int(math.exp(rng.uniform(math.log(low), math.log(high))))))
            total -= sizes[-1]
        return sizes

    def conversation(self, rng, writers, listeners, count, roots):
        """Yields messages. A fifth reply in a recent thread, and a tenth mention somebody."""
        for _ in range(count):
            text = " ".join(rng.choices(WORDS, cum_weights=WORD_WEIGHTS, k=rng.randint(2, 24)))
            message = {"id": new_id(rng), "user": rng.choice(writers), "text": text}
            if rng.random() < 0.1:
                message["text"] = f"@{rng.choice(listeners)} {text}"
            if roots and rng.random() < 0.2:
                message["thread"] = rng.choice(roots)
            elif rng.random() < 0.08:
                roots[:] = roots[-2:] + [message["id"]]
            yield message

    def old_messages(self, rng, writers, count):
        for number, message in enumerate(self.conversation(rng, writers, writers, count, [])):
            message.update(account=message["user"], at=self.now - 5 * YEAR + 4 * YEAR * number // count)
            if rng.random() < 0.08:
                message["reactions"] = [{"emoji": "👍", "accounts": [rng.choice(writers)]}]
            yield message

    def import_room(self, room):
        rng, sizes = self.random_for("old/" + room), self.old_files[room]
        count = max(len(sizes), round(self.messages * IMPORTED * (1 - DIRECT) * self.share[room]))
        files = dict(zip(rng.sample(range(count), len(sizes)), sizes))
        path = "/v1/imports/old." + room
        self.call("PUT", path, {"room": room}, OWNER)
        for batch in batches(enumerate(self.old_messages(rng, self.writers[room], count)), 100):
            for number, message in batch:
                if number in files:
                    message["files"] = [self.upload(rng, files[number], OWNER)]
            self.call("POST", path + "/messages", {"messages": [message for _, message in batch]}, OWNER)
        self.call("POST", path + "/end", {"members": self.writers[room]} if room in self.private else {}, OWNER)

    def import_pair(self, pair):
        rng = self.random_for(f"old/{pair}")
        count = round(self.messages * IMPORTED * DIRECT / len(self.pairs))
        participants = [{"id": "old." + name, "user": name, "account": name} for name in pair]
        for batch in batches(self.old_messages(rng, pair, count), 100):
            self.call("POST", "/v1/imports/old/direct-messages", {"participants": participants, "messages": batch}, OWNER)
        self.call("POST", "/v1/imports/old/direct-messages", {"participants": participants, "messages": [], "end": True}, OWNER)

    def post_year(self, room):
        """An array has one author, so each writes up to 40 messages at a time."""
        rng, roots = self.random_for("new/" + room), []
        writers = [writer for writer in self.writers[room] if writer != AWAY]
        if AWAY in self.writers[room]:
            roots.append(new_id(rng))
            self.call("PUT", f"/v1/rooms/{room}/messages/{roots[0]}", {"text": "Before I leave: who takes over?"}, AWAY)
        left = round(self.messages * (1 - IMPORTED) * self.share[room])
        while left > 0:
            user, count = rng.choice(writers), min(left, 40)
            commands = [{"type": "chat", "room": room, **message}
                        for message in self.conversation(rng, [user], self.writers[room], count, roots)]
            results = self.call("POST", "/chat", commands, user)["results"]
            left -= max(1, sum("index" in result for result in results))
        for size in self.new_files[room]:
            user = rng.choice(writers)
            self.call("PUT", f"/v1/rooms/{room}/messages/{new_id(rng)}", {"files": [self.upload(rng, size, user)]}, user)

    def post_pair(self, pair):
        rng = self.random_for(f"new/{pair}")
        sender, recipient = pair[::-1] if pair[0] == AWAY else pair
        for message in self.conversation(rng, [sender], [recipient], 3, []):
            self.call("PUT", f"/v1/dms/{recipient}/messages/{message['id']}", {"text": message["text"]}, sender)

    def read_everything(self, name):
        self.call("PUT", "/v1/read-markers", {"index": self.call("GET", "/v1/unread?scope=joined", None, name)["cursor"]}, name)

    def spread_files(self, purpose, total):
        rng, files = self.random_for(purpose + "/rooms"), {room: [] for room in self.rooms}
        for size in self.file_sizes(purpose, int(total)):
            files[rng.choices(self.rooms, list(self.share.values()))[0]].append(size)
        return files

    def build(self):
        self.old_files = self.spread_files("old files", self.file_bytes * IMPORTED)
        self.new_files = self.spread_files("new files", self.file_bytes * (1 - IMPORTED))
        self.register(OWNER)  # The first account is the owner.
        self.call("PATCH", "/v1/policy", {"files.mib-per-day": 999_999})
        with ThreadPoolExecutor(4) as pool:
            for label, task, items in (("people", self.register, self.people[1:]),
                                       ("rooms with history", self.import_room, self.rooms),
                                       ("direct conversations with history", self.import_pair, self.pairs),
                                       ("people who have read it", self.read_everything, self.people),
                                       ("rooms with a last year", self.post_year, self.rooms),
                                       ("direct conversations with news", self.post_pair, self.pairs),
                                       ("people who are up to date", self.read_everything, self.people[:1] + self.people[2:])):
                began = time.time()
                print(len(list(pool.map(task, items))), label, f"({time.time() - began:.0f} s)", flush=True)


def new_id(rng):
    return str(uuid.UUID(int=rng.getrandbits(128), version=4))


def batches(items, size):
    items = iter(items)
    while batch := list(itertools.islice(items, size)):
        yield batch
