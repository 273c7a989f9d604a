package dchat.chat.legacy;

import dchat.chat.RuleSet;

/** The rules of 0.12.0, for format 15, where they differ from today's. */
public class Rules0120 extends RuleSet {
  @Override
  public boolean knowsFallbackPasswords() {
    return false;
  }

  @Override
  public boolean pagesWithoutSurprises() {
    return false;
  }

  @Override
  public boolean keepsLaterReports() {
    return false;
  }

  @Override
  public boolean waitsForImports() {
    return false;
  }

  @Override
  public boolean auditsNoErasedName() {
    return false;
  }

  @Override
  public boolean keepsLapsedDevices() {
    return false;
  }

  @Override
  public boolean remembersMailChoices() {
    return false;
  }

  @Override
  public boolean keepsPlaceOfDeletedDirects() {
    return false;
  }

  @Override
  public boolean keepsChoicesForEmptyDirects() {
    return false;
  }

  @Override
  public boolean auditsValues() {
    return false;
  }
}
