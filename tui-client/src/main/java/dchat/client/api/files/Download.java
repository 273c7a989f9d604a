package dchat.client.api.files;

/** The result of fetching something long. */
public sealed interface Download {
  /** All of it has arrived. */
  record Whole(long bytes) implements Download {}

  /** Every other result. */
  sealed interface Failed extends Download {
    String detail();
  }

  /** The node refuses the request, and other nodes would, too. */
  record Refused(String code, String detail) implements Failed {}

  /** The node doesn't answer, or can't provide it at the moment. Another node may. */
  record NotThere(String detail) implements Failed {}

  /** A part has arrived, or the node was lost while it worked on the request. */
  record Broken(String detail) implements Failed {}
}
