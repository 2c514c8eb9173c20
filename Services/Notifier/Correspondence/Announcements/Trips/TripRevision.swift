import Foundation
import Kernel
import Postgres
import Web

/// One edit of a trip's times, place, price, texts or deadline, with the old beside the new (PO-3).
struct TripRevision: Sendable, Equatable, Codable {
    /// What the teacher means by a new text of the place.
    enum Rewording: String, Sendable, CaseIterable { case correction, move }

    private struct Facts: Sendable, Equatable, Codable {
        var times: TripTimes
        var destination: String
        var price: Money

        var placeWords: [Substring] { TripRevision.words(in: destination) }

        init(_ plan: TripPlan) {
            times = plan.times
            destination = plan.destination
            price = plan.price
        }
    }

    /// The last day for answers, which is also the last day for a refund.
    struct Deadlines: Sendable, Equatable, Codable {
        let old: Day
        let new: Day
    }

    private var old: Facts
    private let new: Facts
    private var isCorrection: Bool
    /// Nil unless the deadline was brought forward, or has moved again after that.
    private(set) var movedDeadline: Deadlines?
    /// Nil unless the notes were rewritten.
    private var newNotes: String?
    /// Nil unless the text of the consent was rewritten.
    private var newConsent: String?
    /// In seconds since 1970.
    private let moment: TimeInterval

    /// Nil where nothing has changed that the families are told of.
    init?(from trip: Trip, to after: TripPlan, deadlines: Deadlines, isCorrection: Bool, at now: Date) {
        let before: TripPlan = trip.plan
        old = Facts(before)
        new = Facts(after)
        self.isCorrection = isCorrection
        let movesAgain: Bool = deadlines.new != deadlines.old && trip.revisions.contains { $0.movedDeadline != nil }
        movedDeadline = deadlines.new < deadlines.old || movesAgain ? deadlines : nil
        newNotes = Self.words(in: before.notes) == Self.words(in: after.notes) ? nil : after.notes
        newConsent = Self.words(in: before.consent) == Self.words(in: after.consent) ? nil : after.consent
        moment = now.timeIntervalSince1970
        let rewords: Bool = rewordsPlace || newNotes != nil || newConsent != nil
        guard old.times != new.times || old.price != new.price || rewords || movedDeadline != nil else { return nil }
    }

    /// Joins consecutive edits for display. Each old value is the first that differs from the present one, so an undone edit shows too.
    static func summary(of edits: [TripRevision]) -> TripRevision? {
        guard var summary = edits.last else { return nil }
        let present: Facts = summary.new
        for edit in edits.reversed() {
            if edit.old.times != present.times { summary.old.times = edit.old.times }
            if edit.old.placeWords != present.placeWords { summary.old.destination = edit.old.destination }
            if edit.old.price != present.price { summary.old.price = edit.old.price }
            if let moved = edit.movedDeadline, moved.old != summary.movedDeadline?.new {
                summary.movedDeadline = Deadlines(old: moved.old, new: summary.movedDeadline?.new ?? moved.new)
            }
            summary.newNotes = summary.newNotes ?? edit.newNotes
            summary.newConsent = summary.newConsent ?? edit.newConsent
        }
        summary.isCorrection = !edits.contains { $0.rewordsPlace && $0.asksAgain }
        return summary
    }

    /// Returns the words and numbers of a text, so that «1/2» differs from «12» but punctuation and case make no difference.
    private static func words(in text: String) -> [Substring] { text.lowercased().split { !$0.isLetter && !$0.isNumber } }

    var madeAt: Date { Date(timeIntervalSince1970: moment) }
    var rewordsPlace: Bool { old.placeWords != new.placeWords }
    /// Whether it voids the consents.
    var asksAgain: Bool { movesDays || new.price > old.price || rewordsPlace && !isCorrection }

    private var movesDays: Bool { old.times.from != new.times.from || old.times.until != new.times.until }

    /// Returns a sentence for each thing that has changed. Without `showsPrice` it names no sum (AC-06).
    func sentences(_ words: Words, showsPrice: Bool) -> [String] {
        var all: [String] = []
        if old.times != new.times {
            let before: String = old.times.text(words.format)
            let after: String = new.times.text(words.format)
            all.append(
                movesDays
                    ? words.tr("The date has changed: it was %@, and is now %@.", before, after)
                    : words.tr("The hours have changed: they were %@, and are now %@.", before, after))
        }
        if rewordsPlace {
            let lead: String = isCorrection && !asksAgain ? words.tr("The place is corrected") : words.tr("The place has changed")
            // Each text fills a phrase of its own, because it may contain a placeholder.
            all.append("\(lead): \(words.tr("it was «%@»", old.destination)), \(words.tr("and is now «%@»", new.destination)).")
        }
        if old.price != new.price { all.append(showsPrice ? priceSentence(words) : words.tr("The price has changed.")) }
        if let moved = movedDeadline, !movesDays {
            let before: String = words.format.date(moved.old)
            all.append(words.tr("The last day to answer or withdraw has moved from %@ to %@.", before, words.format.date(moved.new)))
        }
        if let newNotes { all.append(newNotes.isEmpty ? words.tr("The notes are removed.") : words.tr("The notes have changed.")) }
        if newConsent != nil {
            all.append(words.tr("The text of the consent has changed."))
            if !asksAgain { all.append(words.tr("Earlier consents keep their text.")) }
        }
        return all
    }

    /// Quotes a rewritten consent, which is too long for a card.
    func consentQuotation(_ words: Words) -> [String] { newConsent.map { [words.tr("The new text of the consent: «%@»", $0)] } ?? [] }

    private func priceSentence(_ words: Words) -> String {
        let before: String = words.format.money(old.price)
        let after: String = words.format.money(new.price)
        if new.price == .zero { return words.tr("It cost %@, and is now free.", before) }
        if old.price == .zero { return words.tr("It was free, and now costs %@.", after) }
        return new.price > old.price
            ? words.tr("The price has risen from %@ to %@.", before, after) : words.tr("The price has fallen from %@ to %@.", before, after)
    }

    func add(to trip: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("update trip set revisions = revisions || \(JSON([self]))::jsonb where announcement_id = \(trip)")
    }
}
