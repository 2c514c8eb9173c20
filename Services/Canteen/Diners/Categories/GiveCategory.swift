import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Tables

/// Gives a child a category by his document, from a form or a row of a list. The caller holds `MealCategory.lock`.
///
/// No day has two documents of one child in one category. A document that is entered again is corrected, so a list can be loaded twice;
/// another one that begins later takes over from its first day.
struct GiveCategory {
    enum Refused: Error, Equatable {
        case needsNoDocument
        case otherGrade
        case endsBeforeItBegins
        /// The child already has the category by another document, which starts on this day.
        case overlaps(Day)
        /// Staff stopped this document, with this last day; importing an old list does not revive it.
        case wasStopped(Day)

        var sentence: Sentence {
            switch self {
            case .needsNoDocument: Sentence("This category is given by grade and needs no document.")
            case .otherGrade: Sentence("The category is not for this pupil's grade.")
            case .endsBeforeItBegins: Sentence("The last day is before the first.")
            case .overlaps(let day):
                Sentence("The pupil has this category by another document from %@: correct that one first.", CellValue.day.shown(day.iso))
            case .wasStopped(let day):
                Sentence("This document was ended with %@. To bring it back, correct it on its page.", CellValue.day.shown(day.iso))
            }
        }
    }

    let category: MealCategory
    let child: ChildRecord
    let documentKind: String
    let documentNumber: String
    /// The first day; nil means today, or the stored first day if the same document is known.
    let validFrom: Day?
    /// The last day; nil means no end, or the stored last day if the same document is known.
    let validUntil: Day?
    let by: UUID?

    /// - Returns: the child's document as now stored, and whether it is new or changed.
    /// - Throws: `Refused`.
    @discardableResult
    func run(on today: Day, in transaction: borrowing Transaction, outbox: Outbox) throws -> (given: MealEntitlement, isNews: Bool) {
        guard category.kind != .grade else { throw Refused.needsNoDocument }
        let first: Day = min(validFrom ?? today, today)
        guard child.schoolID == category.schoolID, let grade = child.className?.grade, category.isFor(grade: grade, since: first) else {
            throw Refused.otherGrade
        }
        let held = try MealEntitlement.all(in: category.id, of: child.id, in: transaction)
        var given = MealEntitlement(
            id: .v7(), categoryID: category.id, schoolID: category.schoolID, personID: child.id, documentKind: documentKind,
            documentNumber: documentNumber, validFrom: validFrom ?? today, validUntil: validUntil)
        if let same = held.last(where: { isSame($0, given) }) {
            guard !same.isStopped else { throw Refused.wasStopped(same.lastDay) }
            given = same
            if !documentKind.isEmpty { given.documentKind = documentKind }
            if !documentNumber.isEmpty { given.documentNumber = documentNumber }
            (given.validFrom, given.validUntil) = (validFrom ?? same.validFrom, validUntil ?? same.validUntil)
            guard given != same else { return (same, false) }
        }
        try Self.put(given, among: held, by: by, in: transaction, outbox: outbox)
        return (given, true)
    }

    /// Stores a document and ends the child's earlier overlapping ones in the category on the day before it starts.
    ///
    /// - Throws: `Refused`.
    static func put(
        _ given: MealEntitlement, among held: [MealEntitlement], by: UUID?, in transaction: borrowing Transaction, outbox: Outbox
    ) throws {
        guard given.validFrom <= given.lastDay else { throw Refused.endsBeforeItBegins }
        let overlapped = held.filter { $0.id != given.id && $0.overlaps(given) }
        let isInTheWay = { (other: MealEntitlement) in
            other.validFrom >= given.validFrom || other.validUntil.map { $0 > given.lastDay } == true
        }
        if let other = overlapped.first(where: isInTheWay) { throw Refused.overlaps(other.validFrom) }
        for var earlier in overlapped {
            earlier.validUntil = given.validFrom - 1
            try earlier.save(by: by, in: transaction, outbox: outbox)
        }
        try given.save(by: by, in: transaction, outbox: outbox)
    }

    /// Whether an entered document is the stored one, judged by number or, without a number, by dates.
    ///
    /// The same number with a new first day after the stored term counts as another document.
    private func isSame(_ stored: MealEntitlement, _ given: MealEntitlement) -> Bool {
        let old = stored.documentNumber.foldedWords
        let new = given.documentNumber.foldedWords
        if !new.isEmpty, old == new { return validFrom == nil || stored.overlaps(given) }
        guard old.isEmpty || new.isEmpty else { return false }
        return validFrom.map { $0 == stored.validFrom } ?? (stored.overlaps(given) || stored.isStopped)
    }
}
