package dchat.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dchat.client.api.accounts.AccountCalls;
import dchat.client.api.common.Reply;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class AccountTextTest {
  @Test
  void accounts_stand_below_each_other_with_what_moderators_need() throws Exception {
    String answer =
        """
        {"names":["ann","carol","zoe"],"next":"zoe","accounts":[
          {"name":"ann","role":"owner","online":true,"lastUsed":null,"restrictions":[]},
          {"name":"carol","role":"moderator","online":false,"lastUsed":"%s",
           "restrictions":[]},
          {"name":"zoe","role":"member","online":false,"lastUsed":null,"restrictions":[
            {"id":"r1","kind":"mute","account":"zoe","room":"ops","reason":"",
             "until":"%s"},
            {"id":"r2","kind":"ban","account":"zoe","reason":"spam"}]}]}
        """
            .formatted(local("2026-12-03T09:00"), local("2026-12-23T10:00"));
    Reply reply = new Reply(new ObjectMapper().readTree(answer), false);
    assertThat(AccountText.list(AccountCalls.list("", "", 3).read(reply).answer().orElseThrow()))
        .containsExactly(
            "ann    owner      here now",
            "carol  moderator  last here 3 Dec 2026",
            "zoe    member     signed out; mute in #ops until 23 Dec 10:00; ban, reason: spam",
            "there are more; /users and the first letters finds them");
  }

  private static Instant local(String time) {
    return LocalDateTime.parse(time).atZone(ZoneId.systemDefault()).toInstant();
  }
}
