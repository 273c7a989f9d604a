package dchat.http.endpoint.file;

import static org.apache.pekko.http.javadsl.server.Directives.concat;
import static org.apache.pekko.http.javadsl.server.Directives.get;
import static org.apache.pekko.http.javadsl.server.Directives.patch;
import static org.apache.pekko.http.javadsl.server.Directives.put;
import static org.apache.pekko.http.javadsl.server.Directives.withoutRequestTimeout;

import dchat.chat.command.ChatResult.Reason;
import dchat.chat.command.FileCommand.AddFile;
import dchat.chat.command.FileCommand.AddPreview;
import dchat.chat.command.Role;
import dchat.chat.command.SharedFile;
import dchat.chat.file.DamagedFileException;
import dchat.chat.file.FileHistory;
import dchat.chat.file.FileHistory.Found;
import dchat.http.api.Authority;
import dchat.http.api.Context;
import dchat.http.api.Rejections;
import dchat.http.api.Request;
import dchat.http.endpoint.Endpoint;
import dchat.http.message.Json;
import dchat.http.message.ProblemType;
import dchat.http.message.QueryParameters;
import dchat.http.message.Valid;
import dchat.service.Caller;
import dchat.service.Pacer;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.util.ByteString;

/** {@code /v1/files}: files of messages. They are stored and read in parts. */
public final class FileEndpoints extends Endpoint {
  private static final String UNKNOWN_TYPE = "application/octet-stream";

  private static final long DAY_MILLIS = 24L * 60 * 60_000;

  private final ActorSystem<?> system;
  private final FileHistory history;
  private final FileDownloads downloads;
  private final Pacer pacer;

  public FileEndpoints(ActorSystem<?> system, Context context) {
    super(context);
    this.system = system;
    history = new FileHistory(services.history());
    downloads = new FileDownloads(history, services.files(), blocking);
    pacer = new Pacer(SharedFile.PART_BYTES, () -> consensus.status().term());
  }

  @Override
  public Route routes() {
    return concat(files(), previews());
  }

  private Route previews() {
    return api.resource(
        "/v1/files/{id}/preview",
        id ->
            concat(
                get(() -> asReaderOrAuthority((request, by) -> readPreview(request, by, id))),
                put(() -> asMember((request, member) -> addPreview(request, member, id)))));
  }

  private Route files() {
    return api.resource(
        "/v1/files/{id}",
        id ->
            concat(
                get(() -> asReaderOrAuthority((request, reader) -> read(request, reader, id))),
                // Large files take long, and the connection's idle timeout ends those that stall.
                put(
                    () ->
                        withoutRequestTimeout(
                            () -> api.member((request, member) -> begin(request, member, id)))),
                patch(
                    () ->
                        withoutRequestTimeout(
                            () -> api.member((request, member) -> proceed(request, member, id))))));
  }

  /** Stores a file, or its beginning if there is a longer {@code size}. */
  private CompletionStage<HttpResponse> begin(Request request, Caller member, String given) {
    String id = Valid.id("id", given);
    QueryParameters parameters = request.parameters("name", "size");
    String name = FileName.valid(parameters.text("name").orElse(""));
    Optional<Long> size = parameters.number("size").or(request::contentLength);
    requireRoom(
        size.orElseThrow(
            () ->
                QueryParameters.invalid(
                    "size", "Specify the file's length with Content-Length or size.")));
    requireEnd(request.contentLength().orElse(0L), size.get());
    requireRight(member);
    // An import uploads all its files as an owner.
    if (services.moderation().role(member.id()) != Role.OWNER) {
      proposals.count(
          request,
          new AddFile(member.session(), new SharedFile(id, name, UNKNOWN_TYPE, size.get(), 0, 0)));
    }
    String type = type(request.contentType());
    return CompletableFuture.runAsync(() -> requireShare(member, id, size.get()), blocking)
        .thenRunAsync(() -> requireTotal(id, size.get()), blocking)
        .thenCompose(
            allowed -> {
              Upload upload = upload(member);
              return store(
                  request,
                  upload,
                  upload.begin(beginning -> described(id, name, type, size.get(), beginning)));
            });
  }

  private static SharedFile described(
      String id, String name, String type, long size, byte[] beginning) {
    Optional<Picture> picture = Picture.in(beginning);
    return new SharedFile(
        id,
        name,
        picture.map(Picture::type).orElse(type),
        size,
        picture.map(Picture::width).orElse(0),
        picture.map(Picture::height).orElse(0));
  }

  private void requireRight(Caller member) {
    if (!services.policy().maySendFiles(services.moderation().role(member.id()))) {
      throw ProblemType.NOT_ALLOWED.exception(
          "You can't upload files or pictures in this chat. An owner can allow it.");
    }
  }

  /** Nodes may count differently for a moment, which does no harm. */
  private void requireShare(Caller member, String id, long size) {
    long most = services.policy().fileBytesPerDay();
    long since = services.clock().millis() - DAY_MILLIS;
    if (history.sent(member.id(), since, id) + size > most) {
      throw ProblemType.FILE_LIMIT.exception(
          "One person can send "
              + readable(most)
              + " a day here, and deleted files count. Send this file tomorrow. An owner of the"
              + " chat can allow more: the setting is files.mib-per-day.");
    }
  }

  /** Uploads that begin at the same moment don't count each other, so they can exceed the limit. */
  private void requireTotal(String id, long size) {
    OptionalLong most = services.policy().totalFileBytes();
    if (most.isPresent() && history.total(id) + size > most.getAsLong()) {
      throw ProblemType.STORAGE_FULL.exception(
          "This file doesn't fit: all files together may have "
              + readable(most.getAsLong())
              + " here. Messages still work. An owner of the chat can delete files or allow"
              + " more: the setting is files.total-mib.");
    }
  }

  private void requireRoom(long size) {
    if (size == 0) {
      throw ProblemType.EMPTY_FILE.exception("The file is empty.");
    }
    long maxBytes = services.policy().maxFileBytes();
    if (size > maxBytes) {
      throw ProblemType.FILE_TOO_LARGE.exception(
          "The file is %s. The limit here is %s.".formatted(readable(size), readable(maxBytes))
              + " An owner of the chat can allow more: the setting is files.max-mib.");
    }
    requireSpace(size);
  }

  private void requireSpace(long bytes) {
    // The journal and the database get a copy each.
    if (services.spaceLeft().get().orElse(Long.MAX_VALUE) < 2 * bytes) {
      throw ProblemType.STORAGE_FULL.exception(
          "The server's disk is almost full, so it can't accept files. Messages still work. Please"
              + " tell an administrator.");
    }
  }

  private static String readable(long bytes) {
    return bytes < 1 << 20
        ? Math.ceilDiv(bytes, 1 << 10) + " KiB"
        : "%.1f MiB".formatted(bytes / (double) (1 << 20)).replace(".0 ", " ");
  }

  /** Returns the type that the client names, without parameters. */
  private static String type(String named) {
    String type = named.split(";")[0].strip().toLowerCase(Locale.ROOT);
    return SharedFile.isType(type) && !SharedFile.PICTURES.contains(type) ? type : UNKNOWN_TYPE;
  }

  /** Continues a file whose upload was interrupted, or which is sent in several requests. */
  private CompletionStage<HttpResponse> proceed(Request request, Caller member, String given) {
    String id = Valid.id("id", given);
    long offset = request.parameters("offset").number("offset").orElse(0L);
    if (offset % SharedFile.PART_BYTES != 0) {
      throw QueryParameters.invalid(
          "offset", "offset must be a multiple of %d.".formatted(SharedFile.PART_BYTES));
    }
    requireSpace(request.contentLength().orElse(0L));
    return lookups
        .inDatabase(() -> history.find(id, OptionalLong.of(member.id())), Reason.UNKNOWN_FILE, id)
        .thenCompose(
            file -> {
              requireEnd(offset + request.contentLength().orElse(0L), file.file().size());
              Upload upload = upload(member);
              return store(request, upload, upload.proceed(file, offset / SharedFile.PART_BYTES));
            });
  }

  private static void requireEnd(long end, long size) {
    if (end > size) {
      throw ProblemType.BAD_REQUEST.exception(
          "The body goes beyond the end of the file, which has %d bytes.".formatted(size));
    }
  }

  private Upload upload(Caller member) {
    return new Upload(consensus, pacer, history, services.files(), blocking, member);
  }

  private CompletionStage<HttpResponse> store(
      Request request, Upload upload, Flow<ByteString, Found, NotUsed> parts) {
    return request
        .exchange()
        .admitUpload(Pieces.TRANSFER_BYTES)
        .thenCompose(_ -> request.stream().via(parts).runWith(Sink.lastOption(), system))
        .thenApply(
            stored ->
                stored.orElseThrow(() -> ProblemType.EMPTY_FILE.exception("The body is empty.")))
        .thenCompose(upload::applied)
        .thenComposeAsync(upload::addDimensions, blocking)
        .thenApplyAsync(this::progress, blocking);
  }

  private HttpResponse progress(Found file) {
    return Json.response(
        Json.object()
            .put("id", file.file().id())
            .put("received", history.received(file))
            .put("size", file.file().size()));
  }

  private HttpResponse addPreview(Request request, Caller member, String given) {
    request.parameters();
    String id = Valid.id("id", given);
    byte[] jpeg = await(request.body(AddPreview.MAX_BYTES));
    requireSpace(jpeg.length);
    Supplier<Optional<Found>> complete =
        () -> history.findUnsent(id, member.id()).filter(Found::isComplete);
    Found file = await(lookups.inDatabase(complete, Reason.UNKNOWN_FILE, id));
    await(query(() -> upload(member).addPreview(file, jpeg)));
    return query(() -> progress(file));
  }

  static RuntimeException unknown() {
    return Rejections.of(Reason.UNKNOWN_FILE, "").asException();
  }

  private HttpResponse read(Request request, Optional<Authority> reader, String given) {
    request.parameters();
    String id = Valid.id("id", given);
    Found found = await(lookups.inDatabase(() -> find(id, reader), Reason.UNKNOWN_FILE, id));
    return downloads.answer(request, found);
  }

  private HttpResponse readPreview(Request request, Optional<Authority> reader, String given) {
    request.parameters();
    String id = Valid.id("id", given);
    return await(
        lookups.inDatabase(
            () -> find(id, reader).flatMap(found -> downloads.preview(request, found)),
            Reason.UNKNOWN_FILE,
            id));
  }

  /** An administrator can read every file, because exports of personal data name them. */
  private Optional<Found> find(String id, Optional<Authority> reader) {
    return reader.filter(by -> by.member().isEmpty()).isPresent()
        ? history.find(id)
        : history.find(id, Caller.idOf(reader.flatMap(Authority::member)));
  }

  static <T> T unlessDamaged(Supplier<T> read) {
    try {
      return read.get();
    } catch (DamagedFileException e) {
      throw ProblemType.UNAVAILABLE.exception(
          "The file is damaged on this server, and no other server has supplied a good copy. Try"
              + " again later, and tell an administrator if that doesn't help.");
    }
  }
}
