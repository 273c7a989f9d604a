package dchat.process.overload;

/** What a client of the load does. */
enum Activity {
  STREAM(Pace.STAYS, 35, 4096),
  IDLE(Pace.IDLES, 25, 4096),
  NEW_STREAM(Pace.READS_SLOWLY, 230, 4096),
  RESUMED_STREAM(Pace.READS_SLOWLY, 190, 4096),
  DOWNLOAD(Pace.READS_SLOWLY, 170, 4096),
  PREVIEW(Pace.READS_SLOWLY, 130, 4096),
  SEARCH(Pace.READS_SLOWLY, 400, 4096),
  LONG_PAGE(Pace.READS_SLOWLY, 330, 4096),
  ALL_MESSAGES(Pace.READS_SLOWLY, 470, 4096),
  EXPORT(Pace.READS_SLOWLY, 470, 4096),
  BACKUP(Pace.READS_SLOWLY, 1, 2),
  SIGN_IN(Pace.READS_SLOWLY, 1, 66),
  LARGE_HEAD(Pace.SENDS_SLOWLY, 100, 4096),
  LARGE_BODY(Pace.SENDS_SLOWLY, 100, 4096),
  WEBHOOK(Pace.SENDS_SLOWLY, 1000, 4096),
  UPLOAD(Pace.SENDS_SLOWLY, 300, 4096);

  /** How a client treats its connection while the load lasts. */
  enum Pace {
    STAYS,
    IDLES,
    READS_SLOWLY,
    SENDS_SLOWLY
  }

  final Pace pace;
  private final int kib;
  private final int max;

  /**
   * @param kib roughly the heap that one client takes if the node admits it
   * @param max the number that a default setting admits with any heap
   */
  Activity(Pace pace, int kib, int max) {
    this.pace = pace;
    this.kib = kib;
    this.max = max;
  }

  /**
   * Estimates how many clients fit, without asking the node: they may fill a quarter of its heap.
   */
  int fitting(int heapMib) {
    return Math.min(max, heapMib * 1024 / 4 / kib);
  }

  boolean isCrowd() {
    return pace == Pace.STAYS || pace == Pace.IDLES;
  }

  boolean isEndless() {
    return this == STREAM || this == NEW_STREAM || this == RESUMED_STREAM;
  }

  /**
   * @param id unique among all requests
   * @param index a recent index of the log
   */
  Request request(Content content, String id, long index) {
    String owner = content.owner();
    return switch (this) {
      case STREAM -> Request.of(owner, "GET /v1/events?after=" + index);
      case IDLE -> Request.of("", "GET /v1/policy");
      case NEW_STREAM -> Request.of(owner, "GET /v1/events");
      case RESUMED_STREAM -> Request.of(owner, "GET /v1/events?after=1");
      case DOWNLOAD -> Request.of(owner, "GET /v1/files/slides");
      case PREVIEW -> Request.of(owner, "GET /v1/files/slides/preview");
      case SEARCH -> Request.of(owner, "GET /v1/search?q=needle&limit=100");
      case LONG_PAGE -> Request.of(owner, "GET /v1/rooms/long/messages?limit=200");
      case ALL_MESSAGES -> Request.of("", "GET /messages");
      case EXPORT -> Request.of(owner, "GET /v1/accounts/olga/export");
      case BACKUP -> Request.of(SmallNode.ADMIN_TOKEN, "GET /v1/cluster/backup");
      case SIGN_IN -> Content.signIn("sam");
      case LARGE_HEAD ->
          Request.of("", "GET /v1/policy")
              .withHeader("Cookie", "a=" + "c".repeat(23_000))
              .withHeader("X-Trace", "t".repeat(8_000));
      case LARGE_BODY ->
          Request.of(owner, "PUT /v1/rooms/long/messages/" + id)
              .withHeader("Content-Type", "application/json")
              .withBody(content.message());
      case WEBHOOK ->
          Request.of("", "POST " + content.hook())
              .withHeader("Content-Type", "application/json")
              .withBody(content.alert());
      case UPLOAD ->
          // The interim response shows that the node has begun to read the body.
          Request.of(owner, "PUT /v1/files/" + id + "?name=a.bin")
              .withHeader("Expect", "100-continue")
              .withBody(content.slides());
    };
  }
}
