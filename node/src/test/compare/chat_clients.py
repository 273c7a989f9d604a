"""Minimal clients of DChat and of XMPP that stay in one room, resume at another node, and lose nothing."""

import asyncio
import base64
import contextlib
import itertools
import random
import re
import time
import uuid
from time import monotonic as now

from servers import HOST, PASSWORD

RETRY_PAUSE = 0.05
TIMEOUT = 20.0

WORDS = ["".join(random.choices("etaoinshrdlucmfw", k=random.randint(3, 9))) for _ in range(3000)]
# 200 bytes, with the message's number in front.
TEXTS = [" ".join(random.choices(WORDS, k=50))[:190] + "." for _ in range(5000)]

HTTP_FRAME = re.compile(rb"HTTP/1\.1 \d{3}|(?:id: \d+\n)?event: .*\ndata: .*\n\n")
XMPP_FRAME = re.compile(rb"<(message|iq|presence|stream:features|success)\b[^>]*+(?:(?<=/)>|(?:[^<]*+<)+?/\1>)")
NUMBER = re.compile(rb'(?:<body>|"text":")(\d{8})')
STANZA_ID = re.compile(rb"<stanza-id [^>]*?\bid='(\d+)'")
HELLO = ("<stream:stream xmlns='jabber:client' xmlns:stream='http://etherx.jabber.org/streams' "
         "to='localhost' version='1.0'>")


def ordered_id():
    """Begins with the time, like the ids of DChat's own clients."""
    return uuid.UUID(int=time.time_ns() // 10**6 << 80 | random.getrandbits(80))


class Link(asyncio.Protocol):
    """A connection that cuts its input into frames. Those that `take` declines wait for `next` or `ask`."""

    async def open(self, port, frame, take):
        self.frame = frame
        self.take = take
        self.rest = b""
        self.heard = now()
        self.declined = asyncio.Queue()
        self.transport, _ = await asyncio.get_running_loop().create_connection(lambda: self, HOST, port)
        self.transport.max_size = 65536  # the default costs extra system calls for each read
        return self

    def close(self):
        self.transport.abort()

    def connection_lost(self, error):
        self.declined.put_nowait(b"")

    def data_received(self, data):
        data, end, self.heard = self.rest + data, 0, now()
        for frame in self.frame.finditer(data):
            end = frame.end()
            if not self.take(frame[0]):
                self.declined.put_nowait(frame[0])
        self.rest = data[end:]

    async def next(self, seconds):
        async with asyncio.timeout(seconds):
            if frame := await self.declined.get():
                return frame
        raise ConnectionError

    async def ask(self, request, marker, seconds=TIMEOUT):
        self.transport.write(request.encode())
        while marker.encode() not in (frame := await self.next(seconds)):
            pass
        return frame


class Client:
    """An account that stays in one room. `attend` reads until its connection fails; `post` waits for confirmation."""

    def __init__(self, system, number, room, patience, records):
        self.system = system
        self.name = f"user{number}"
        self.room = room
        self.patience = patience
        self.records = records
        self.ready = asyncio.Event()
        self.turn = asyncio.Lock()
        self.cursor = ""
        self.received = 0
        # The time of each delivery, by the message's number and the server's id for it.
        self.arrivals = {}
        # A dead node's clients spread over both survivors.
        nodes, step = len(system.ports), 1 + number // len(system.ports) % 2
        self.ports = [system.ports[(number + tries * step) % nodes] for tries in range(nodes)]

    async def enter(self):
        self.task = asyncio.create_task(self.stay())
        await asyncio.wait_for(self.ready.wait(), TIMEOUT)
        return self

    async def leave(self):
        self.task.cancel()
        with contextlib.suppress(asyncio.CancelledError):
            await self.task

    async def stay(self):
        for port in itertools.cycle(self.ports):
            with contextlib.suppress(OSError):
                await self.attend(port)
            await self.retry()

    async def retry(self):
        pause = 0 if self.ready.is_set() else RETRY_PAUSE
        self.ready.clear()
        await asyncio.sleep(pause)

    async def say(self, number):
        async with self.turn:
            await self.post(number, f"{number:08d} {TEXTS[number % len(TEXTS)]}")
        return now()


class DChatClient(Client):
    link = None  # for writing

    async def leave(self):
        await super().leave()
        if self.link:
            self.link.close()

    def head(self, request):
        return f"{request} HTTP/1.1\r\nHost: {HOST}\r\nAuthorization: Bearer {self.system.tokens[self.name]}\r\n"

    def take(self, frame):
        if frame.startswith(b"id: "):
            self.cursor = frame[4:frame.index(b"\n")].decode()
            if b"\nevent: chat\n" in frame:
                self.received += 1
                if self.records and (found := NUMBER.search(frame)):
                    self.arrivals.setdefault((int(found[1]), self.cursor), now())
        return not frame.startswith(b"HTTP")

    async def attend(self, port):
        if not self.cursor:
            self.system.join(self.name, self.room, port)
        request = self.head("GET /v1/events?scope=joined" + (self.cursor and f"&after={self.cursor}")) + "\r\n"
        with contextlib.closing(await Link().open(port, HTTP_FRAME, self.take)) as stream:
            if await stream.ask(request, "HTTP") == b"HTTP/1.1 200":
                self.ready.set()
                await stream.next(None)

    async def post(self, number, text):
        body, request = f'{{"text":"{text}"}}', self.head(f"PUT /v1/rooms/{self.room}/messages/{ordered_id()}")
        request += f"Content-Type: application/json\r\nContent-Length: {len(body)}\r\n\r\n{body}"
        for tries, port in enumerate(itertools.cycle(self.ports), 1):
            with contextlib.suppress(OSError):
                self.link = self.link or await Link().open(port, HTTP_FRAME, self.take)
                if (await self.link.ask(request, "HTTP", tries * self.patience)).startswith(b"HTTP/1.1 20"):
                    return
            if self.link:
                self.link.close()
                self.link = None
            await asyncio.sleep(RETRY_PAUSE)


class XmppClient(Client):
    pending = None  # the unconfirmed message's number, stanza and event

    def take(self, frame):
        if not frame.startswith(b"<message") or b"<error" in frame:
            return False
        if found := NUMBER.search(frame):
            self.received += 1
            number, archived = int(found[1]), self.records and STANZA_ID.search(frame)
            if self.records:
                self.arrivals.setdefault((number, archived[1].decode() if archived else ""), now())
            if archived and (self.ready.is_set() or b"<forwarded" in frame):  # a live one mustn't hide a gap
                self.cursor = archived[1].decode()
            if self.pending and self.pending[0] == number:
                self.pending[2].set()
                self.pending = None
        return True

    async def attend(self, port):
        login, urn = base64.b64encode(f"\0{self.name}\0{PASSWORD}".encode()).decode(), "urn:ietf:params:xml:ns:xmpp"
        with contextlib.closing(await Link().open(port, XMPP_FRAME, self.take)) as self.link:
            await self.link.ask(HELLO, "<stream:features")
            await self.link.ask(f"<auth xmlns='{urn}-sasl' mechanism='PLAIN'>{login}</auth>", "<success")
            await self.link.ask(HELLO, "<stream:features")
            await self.link.ask(f"<iq type='set' id='bind'><bind xmlns='{urn}-bind'/></iq>", "id='bind'")
            while True:
                with contextlib.suppress(TimeoutError):
                    await self.occupy(self.link, f"{self.room}@conference.localhost", self.patience)
                await self.retry()

    async def occupy(self, link, room, patience):
        """Joins, reads the archive, resends what isn't there, and returns when no longer in the room."""
        join = "<x xmlns='http://jabber.org/protocol/muc'><history maxstanzas='0'/></x>"
        frame = await link.ask(f"<presence to='{room}/{self.name}'>{join}</presence>", "<presence", patience)
        while b"<error" not in frame and b"complete='true'" not in frame:
            after = self.cursor and f"<after>{self.cursor}</after>"
            page = f"<query xmlns='urn:xmpp:mam:2'><set xmlns='http://jabber.org/protocol/rsm'><max>200</max>{after}"
            frame = await link.ask(f"<iq type='set' id='page' to='{room}'>{page}</set></query></iq>", "id='page'")
        if b"<error" not in frame:
            self.ready.set()
            link.transport.write(self.pending[1].encode() if self.pending else b"")
        ping = f"<iq type='get' id='ping' to='{room}/{self.name}'><ping xmlns='urn:xmpp:ping'/></iq>"
        while b"<error" not in frame and b"type='unavailable'" not in frame:
            with contextlib.suppress(TimeoutError):
                silence = now() - link.heard
                frame = await (link.next(patience - silence) if silence < patience else link.ask(ping, "", patience))

    async def post(self, number, text):
        stanza = f"<message type='groupchat' id='{uuid.uuid4()}' to='{self.room}@conference.localhost'>"
        self.pending = (number, f"{stanza}<body>{text}</body></message>", asyncio.Event())
        if self.ready.is_set():
            self.link.transport.write(self.pending[1].encode())
        await self.pending[2].wait()
