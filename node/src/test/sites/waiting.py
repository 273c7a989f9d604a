"""Deadlines and background work."""

import concurrent.futures
import threading
import time


class Failure(Exception):
    """The trial can't continue."""


def until(condition, seconds, failure, every=0.05):
    """Returns the first true result of the condition."""
    deadline = time.monotonic() + seconds
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise Failure(f"{failure} within {seconds:.0f} s")
        time.sleep(every)
    return result


def for_seconds(seconds):
    """Returns a condition that is true for this long."""
    deadline = time.monotonic() + seconds
    return lambda: time.monotonic() < deadline


def in_background(function, *arguments):
    """Returns a future. Unlike an executor's thread, this one doesn't delay the exit after an interrupt."""
    future = concurrent.futures.Future()

    def run():
        try:
            future.set_result(function(*arguments))
        except Exception as error:
            future.set_exception(error)

    threading.Thread(target=run, daemon=True).start()
    return future
