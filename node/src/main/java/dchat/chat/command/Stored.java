package dchat.chat.command;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * How the log contains a record. On a component, how it contains records in which this component
 * isn't empty: in the first format, the component didn't exist.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT})
@interface Stored {
  /** The name with which the record begins. */
  String name();

  /**
   * The first format that contains the record. It is in the first byte of a command, so that nodes
   * of an earlier version can recognise commands that they can't read.
   */
  int format() default 0;

  /**
   * Whether a command is an array of its components, written by {@link RecordCodec}. Otherwise
   * Jackson writes an object with their names, to which later versions can add fields.
   */
  boolean array() default false;

  /** The components in the stored order, if it isn't the record's. */
  String[] order() default {};
}
