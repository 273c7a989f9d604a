package dchat.chat.file;

import java.util.List;

/**
 * What the checks of files have found on this node since its start. All numbers count parts.
 *
 * @param checked for downloads, for peers and in the background
 * @param damaged found damaged; a part counts again only after it was repaired
 * @param repaired replaced by a peer's copy
 * @param unrepaired damaged now
 * @param warnings sentences for operators about the files that are damaged now; a few at most
 */
public record FileHealth(
    long checked, long damaged, long repaired, long unrepaired, List<String> warnings) {}
