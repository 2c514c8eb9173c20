import Events
import Web

/// The question to a teacher who puts an unsaved entry into another lesson, where the pupil has an entry already.
///
/// Its texts name the pupil only on a page, because a script puts the name before every question.
struct OccupiedCell {
    let stored: CellEntry
    let wanted: CellEntry

    /// The entry that keeps both: `5/4`, `н 4`. Nil if one cell cannot say both.
    var both: CellEntry? {
        let parts: [[String]] = (stored.marks?.parts ?? []) + (wanted.marks?.parts ?? [])
        let signs: [CellEntry] = [stored, wanted].filter { $0.attendance != .present }
        let areNumbers: Bool = parts.joined().allSatisfy { $0.first?.isNumber == true }
        // A number after «оп» would be read as minutes.
        guard !parts.isEmpty, parts.count <= CellMarks.maximumParts, parts.count == 1 || areNumbers, signs.count <= 1,
            signs.first?.attendance != .late, stored.owed == nil, wanted.owed == nil, stored != .empty, wanted != .empty
        else { return nil }
        let comment: String = [stored.comment, wanted.comment].compactMap(\.self).withoutRepeats.joined(separator: "; ")
        guard comment.count <= CellEntry.longestComment else { return nil }
        return CellEntry(
            mark: CellMarks(parts: parts).text, comment: comment.isEmpty ? nil : comment, attendance: signs.first?.attendance ?? .present,
            lateMinutes: nil, reason: signs.first?.reason)
    }

    /// Returns the sentence for a cell that somebody has changed since the teacher saw it.
    static func changed(to stored: CellEntry, of name: String, _ visit: Visit) -> String {
        switch (stored == .empty, visit.wantsJSON) {
        case (true, true): visit.tr("This lesson was changed meanwhile: the cell is empty now.")
        case (true, false): visit.tr("This lesson was changed meanwhile: the cell of %@ is empty now.", name)
        case (false, true): visit.tr("This lesson was changed meanwhile: the cell has «%@» now.", stored.text)
        case (false, false): visit.tr("This lesson was changed meanwhile: %@ has «%@» now.", name, stored.text)
        }
    }

    /// - Parameters:
    ///   - seen: the field by which the press says that the teacher has seen the stored entry.
    ///   - keeping: the entry that keeps both, and the fields that write it.
    func refusal(of name: String, seen: String, keeping: (entry: CellEntry, fields: [String: String])?, _ visit: Visit) -> PressKey.Refusal
    {
        let agreed: [String: String] = [seen: stored.text]
        let text: String =
            visit.wantsJSON
            ? visit.tr("The cell of this lesson has «%@» already.", stored.text)
            : visit.tr("This lesson has «%@» already: %@.", stored.text, name)
        var refusal: PressKey.Refusal = PressKey.Refusal(
            text: text,
            again: (wanted == .empty ? visit.tr("Erase") : visit.tr("Write «%@»", wanted.text), agreed), isConflict: true)
        if let keeping { refusal.both = (visit.tr("Keep both: «%@»", keeping.entry.text), agreed.merging(keeping.fields) { $1 }) }
        return refusal
    }
}
