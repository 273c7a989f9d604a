package dchat.http.access;

import dchat.http.access.AccessModel.Kind;
import dchat.http.access.AccessModel.Rank;
import dchat.http.access.AccessModel.User;
import java.util.List;

/** The actions of an {@link AccessRun} that turn paging on and off, and take pages. */
record AccessPaging(AccessRun run) {
  private static final String PAGING = " /v1/groups/oncall/paging";

  void page() {
    if (run.percent(30)) {
      run.moderation.limit();
    }
    User taker = run.user(it -> it.isLimited || isMuted(it));
    boolean isCalled = run.percent(50) && !taker.isDeactivated;
    run.to("set a group")
        .by(run.admin, Rank.MODERATOR)
        .send("PUT /v1/groups/oncall", "members", isCalled ? List.of(taker.name) : List.of());
    boolean isOn =
        run.to("turn paging on")
            .by(run.actor(Rank.MODERATOR), Rank.MODERATOR)
            .send("PUT" + PAGING, "every", 60)
            .isPresent();
    if (isOn) {
      run.any(run.model.present(), it -> !it.isLimited && !isMuted(it) && it.isInGeneral)
          .flatMap(run.sessions::of)
          .flatMap(
              sender ->
                  run.to("page")
                      .by(sender, Rank.MEMBER)
                      .send(run.newName("PUT /v1/rooms/general/messages/m"), "text", "@oncall"))
          .ifPresent(posted -> take(taker, isCalled, posted.json().path("index").asLong()));
      run.to("turn paging off")
          .by(run.actor(Rank.MODERATOR), Rank.MODERATOR)
          .send("DELETE" + PAGING);
    }
  }

  private void take(User taker, boolean isCalled, long page) {
    run.sessions
        .of(taker)
        .ifPresent(
            login ->
                run.to(taker.isLimited ? "take a page with a limit" : "take a page")
                    .by(login, Rank.MEMBER)
                    .unless(taker.rank == Rank.BOT, "a bot")
                    .unless(isMuted(taker) && !isCalled, "muted")
                    .unless(!taker.isInGeneral, "not in the room")
                    .unless(taker.isLimited && !isCalled, "not called")
                    .send("POST /v1/pages/take", "pages", List.of(page)));
  }

  private boolean isMuted(User user) {
    return run.model.has(user, Kind.MUTE);
  }
}
