package dchat.chat.legacy;

import dchat.chat.CommandBatch;
import dchat.chat.account.AccountRules;
import dchat.chat.attention.ActivityRules;
import dchat.chat.command.Mentions;
import dchat.chat.conversation.Place;
import dchat.chat.conversation.Room;
import dchat.chat.conversation.RoomVisibility;
import dchat.chat.message.MessageLookup;
import dchat.chat.message.MessageRules;
import dchat.chat.message.MessageTables.Message;
import dchat.chat.moderation.PolicyRules;
import dchat.chat.retention.ErasureRules;
import java.sql.SQLException;
import java.util.Optional;

/** The rules of 0.4.0, for format 8, where they differ from those of 0.5.0. */
public class Rules040 extends Rules050 {

  /** Anybody can report a message of a room's private period. */
  @Override
  protected MessageLookup lookup(CommandBatch batch) {
    return new MessageLookup(batch) {
      @Override
      public Optional<Message> reportableBy(long reader, Place place, String id)
          throws SQLException {
        return unchecked(place, id, reader);
      }
    };
  }

  /** Deleting a direct message in another conversation succeeds without an effect. */
  @Override
  protected MessageRules messages(CommandBatch batch) {
    return new MessageRules(batch) {
      @Override
      protected boolean isElsewhere(long message) {
        return false;
      }
    };
  }

  /** A room that is public again loses the edits of its private period. */
  @Override
  protected RoomVisibility visibility(CommandBatch batch) {
    return new RoomVisibility(batch) {
      @Override
      protected void revealed(Room room) throws SQLException {
        batch.tables().rooms().undoPrivateEdits(room);
        batch.tables().activity().undoPrivateEdits(room);
      }
    };
  }

  /** Any reply can alert a room in which only some may post. */
  @Override
  protected ActivityRules activity(CommandBatch batch) {
    return new ActivityRules(batch) {
      @Override
      protected Mentions permitted(CommandBatch.Added added, Mentions mentions) {
        return mentions;
      }
    };
  }

  @Override
  public boolean keepsDeletedRoomsWhole() {
    return false;
  }

  @Override
  public boolean countsEveryInvitation() {
    return false;
  }

  @Override
  public boolean tellsNamesakesApart() {
    return false;
  }

  @Override
  public boolean followsHolders() {
    return false;
  }

  @Override
  public boolean limitsRetentionOfRooms() {
    return false;
  }

  @Override
  public boolean limitsDemotionByProvider() {
    return false;
  }

  @Override
  protected ErasureRules erasures(CommandBatch batch, AccountRules accounts, PolicyRules policy) {
    return new Erasure040(batch, accounts, policy);
  }
}
