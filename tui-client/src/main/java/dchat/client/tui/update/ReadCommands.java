package dchat.client.tui.update;

import dchat.client.api.Call;
import dchat.client.api.Reply;
import dchat.client.api.rooms.AttentionCalls;
import dchat.client.tui.model.ApiAction;
import dchat.client.tui.model.Cmd;
import dchat.client.tui.model.Identity;
import dchat.client.tui.model.Model;
import dchat.client.tui.model.Step;

/** The commands that mark messages as read or unread. */
final class ReadCommands {
  private ReadCommands() {}

  /** Makes a message of the current conversation and all later ones unread again. */
  static Step markUnread(Model model, long index) {
    Call<Reply> call = AttentionCalls.markUnread(model.chat().current(), index);
    return model.identity() instanceof Identity.Member
        ? Step.of(model, new Cmd.Ask(ApiAction.of(call, "marked as unread")))
        : Step.of(model.error("sign in to mark messages as unread: /login"));
  }
}
