package dchat.client.tui;

import dchat.client.api.ClusterClient;
import dchat.client.api.common.Outcome;
import dchat.client.api.common.Progress;
import dchat.client.api.common.Reply;
import dchat.client.api.files.SharedFile;
import dchat.client.local.DownloadFolder;
import dchat.client.local.LocalFile;
import dchat.client.local.PrivateFile;
import dchat.client.local.StateFolder;
import dchat.client.local.TypedPaths;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Msg;
import dchat.client.unicode.Sanitizer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Sends, saves and opens files. */
final class FileEffects {
  private static final int MOST_FILES = 10;

  /** The reader can drop an upload at any time. */
  private static final Duration PATIENCE = Duration.ofDays(1);

  /** Smaller files arrive before anybody could read that they are on their way. */
  private static final int LARGE = 2 << 20;

  /**
   * The endings of files that can be opened without running a program in them, whatever their
   * content is.
   */
  private static final Pattern HARMLESS =
      Pattern.compile("(?i).*\\.(png|jpe?g|gif|webp|avif|txt|log|md|pdf)");

  private final ClusterClient client;
  private final Consumer<Msg> post;
  private final Set<Cmd.Save> interrupted = ConcurrentHashMap.newKeySet();

  FileEffects(ClusterClient client, Consumer<Msg> post) {
    this.client = client;
    this.post = post;
  }

  void complete(Cmd.FindPaths find) {
    TypedPaths.Completions found = paths().completing(find.typed());
    String head = find.before().substring(0, find.before().length() - found.length());
    post.accept(new Msg.PathsFound(find.before(), head, found.names()));
  }

  private static TypedPaths paths() {
    return new TypedPaths(StateFolder.home(System.getenv()), Path.of(""));
  }

  void upload(Cmd.Upload upload) {
    report(
        upload.id(),
        () -> {
          List<LocalFile> files = new ArrayList<>();
          List<Path> paths = paths().in(upload.typed());
          if (paths.size() > MOST_FILES) {
            throw new IOException("a message can have up to " + MOST_FILES + " files");
          }
          try {
            for (Path path : paths) {
              files.add(LocalFile.open(path));
              files.set(
                  files.size() - 1, files.getLast().withoutLocation(note -> tell(note, false)));
            }
            send(upload.id(), files);
          } finally {
            for (LocalFile file : files) {
              file.close();
            }
          }
        });
  }

  void upload(Cmd.UploadText upload) {
    report(
        upload.id(), () -> send(upload.id(), List.of(LocalFile.ofText(upload.text(), "the text"))));
  }

  private interface Work {
    void run() throws IOException, InterruptedException;
  }

  private void report(String id, Work work) {
    try {
      work.run();
    } catch (IOException e) {
      post.accept(new Msg.NotUploaded(id, Sanitizer.line(PrivateFile.describe(e))));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void send(String id, List<LocalFile> files) throws IOException, InterruptedException {
    String names =
        Sanitizer.line(files.stream().map(LocalFile::name).collect(Collectors.joining(", ")));
    long size = files.stream().mapToLong(LocalFile::size).sum();
    Map<Integer, SharedFile> stored = new TreeMap<>();
    long[] sent = {0};
    Consumer<String> show =
        reason -> post.accept(new Msg.Uploading(id, names, sent[0], size, Sanitizer.line(reason)));
    show.accept("");
    for (int at : LocalFile.largestFirst(files)) {
      LocalFile file = files.get(at);
      SharedFile shared = file.in(id, at);
      long before = stored.values().stream().mapToLong(SharedFile::size).sum();
      try (file) {
        Outcome<Reply> result =
            client.upload(
                shared,
                file.content(),
                PATIENCE,
                bytes -> {
                  sent[0] = before + bytes;
                  show.accept("");
                },
                progress -> {
                  if (progress instanceof Progress.Retrying retrying) {
                    show.accept(retrying.reason() + ", retrying");
                  } else if (progress instanceof Progress.Electing) {
                    show.accept("no leader elected, retrying");
                  }
                });
        if (result instanceof Outcome.Failed<?> failed) {
          throw new IOException(shared.name() + " wasn't sent: " + failed.detail());
        }
        stored.put(at, shared);
      }
    }
    post.accept(new Msg.Uploaded(id, List.copyOf(stored.values())));
  }

  /** Opens a URL in the reader's browser. */
  void open(String url) {
    if (!Programs.open(url)) {
      tell("can't open links on this machine: " + url, true);
    }
  }

  /** Continues the downloads that broke off. Nothing is opened, because the reader has moved on. */
  void resume() {
    List.copyOf(interrupted).stream().filter(interrupted::remove).forEach(this::save);
  }

  void save(Cmd.Save save) {
    for (SharedFile file : save.files()) {
      try {
        save(file, save);
      } catch (IOException e) {
        tell(file.name() + " wasn't saved: " + PrivateFile.describe(e), true);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  private void save(SharedFile file, Cmd.Save save) throws IOException, InterruptedException {
    Cmd.Save again = new Cmd.Save(List.of(file), false, save.folder());
    interrupted.remove(again);
    Path folder = DownloadFolder.chosen(save.folder(), System.getenv());
    if (file.size() > LARGE) {
      tell("saving " + file.label() + " ...", false);
    }
    List<Path> saved = new ArrayList<>();
    Outcome<Long> result =
        new DownloadFolder(folder)
            .save(
                file,
                Optional.empty(),
                part -> client.downloads().file(file, part, bytes -> {}),
                saved::add);
    if (result instanceof Outcome.Unavailable || result instanceof Outcome.Unknown) {
      interrupted.add(again);
    }
    switch (result) {
      case Outcome.Done<?> done -> done(saved.getFirst(), save.open());
      case Outcome.Failed<?> failed ->
          tell(file.name() + " wasn't saved: " + failed.detail(), true);
    }
  }

  private void done(Path saved, boolean open) {
    if (!open) {
      tell("saved " + saved, false);
    } else if (!HARMLESS.matcher(saved.getFileName().toString()).matches()) {
      tell("saved " + saved + "; not opened, because it may contain a program", false);
    } else if (!Programs.open(saved.toString())) {
      tell("saved " + saved + "; can't open files on this machine", false);
    } else {
      tell("opened " + saved, false);
    }
  }

  private void tell(String text, boolean isError) {
    post.accept(new Msg.Told(Sanitizer.line(text), isError));
  }
}
