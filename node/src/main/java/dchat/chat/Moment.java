package dchat.chat;

import dchat.chat.retention.LogTime;

/**
 * The log position and time at which a command is applied.
 *
 * @param index log index of its entry
 * @param atMillis milliseconds since 1970 by the chat's time; see {@link LogTime}
 */
public record Moment(long index, long atMillis) {}
