package dchat.chat.paging;

import java.util.Locale;

/** A page's state, with its notice. The texts name nobody, so no erasure has to find them. */
public enum PageState {
  WAITING(""),
  UNANSWERED("Nobody has answered this page. Type /take, or react with ✅, to take it."),
  TAKEN("Somebody has taken this page."),
  OFF("This page has stopped, because paging was turned off."),
  DELETED("This page has stopped, because its message was deleted."),
  ARCHIVED("This page has stopped, because the room was archived."),
  RESTORED("This page has stopped, because the chat was restored from a backup.");

  final String notice;

  PageState(String notice) {
    this.notice = notice;
  }

  static PageState of(String code) {
    return valueOf(code.toUpperCase(Locale.ROOT));
  }

  /** Returns the name in the tables and in the API. */
  public String code() {
    return name().toLowerCase(Locale.ROOT);
  }

  boolean lacksAnswer() {
    return this == WAITING || this == UNANSWERED;
  }

  public boolean isStopped() {
    return !lacksAnswer() && this != TAKEN;
  }
}
