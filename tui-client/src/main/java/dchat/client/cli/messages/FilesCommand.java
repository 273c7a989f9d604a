package dchat.client.cli.messages;

import dchat.client.api.files.FileUsage;
import dchat.client.cli.common.ApiOptions;
import dchat.client.text.UsageText;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows what uses the space for files. */
@Command(
    name = "files",
    description = {
      "Show whose files use the space, and how much is left until uploads are refused.",
      "For moderators, or with the admin token. Private conversations have no names here."
    },
    footer = {
      "",
      "Example:",
      "  dchat files",
      "",
      "To get space back, delete messages with large files, or keep all files for a",
      "shorter time: dchat policy set files.keep=90d"
    })
public final class FilesCommand implements Callable<Integer> {
  @Mixin private ApiOptions api;

  @Override
  public Integer call() {
    return api.run(FileUsage.call(), UsageText::of);
  }
}
