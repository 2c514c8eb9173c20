import Foundation

/// What to do with a field that several people edit, given its text when the page was made, its stored text now and what was typed.
public enum FieldEdit: Sendable, Equatable {
    /// The field was left as it was, or already holds what was typed.
    case nothing
    case write(String)
    /// Somebody else changed it meanwhile: the page shows both texts and asks which to keep.
    case conflict
}

extension Form {
    /// Compares what was typed into a field with what the page showed and what is stored now.
    ///
    /// The page sends along what the field said, in `was`. Where both have written, it is shown again with the new text in `was` and a choice
    /// between `mine` and `theirs`, before which stands a hidden empty one: whoever does not choose is asked again. A program that sends no `was`
    /// writes without being asked.
    public func edit(of field: String, was: String, choice: String, now: String) -> FieldEdit {
        guard let typed = self[field]?.tidied, typed != now.tidied else { return .nothing }
        guard let was = self[was]?.tidied else { return .write(typed) }
        guard typed != was else { return .nothing }
        guard now.tidied == was else { return .conflict }
        switch all(choice).last {
        case "theirs": return .nothing
        case "": return .conflict
        default: return .write(typed)
        }
    }
}

extension String {
    fileprivate var tidied: String { trimmingCharacters(in: .whitespacesAndNewlines) }
}
