import Foundation
import Kernel
import Postgres
import Web

/// One edit of a trip's times, place, price or deadline, with the old beside the new (PO-3).
struct TripRevision: Sendable, Equatable, Codable {
    /// What the teacher means by a new text of the place.
    enum Rewording: String, Sendable, CaseIterable { case correction, move }

    private struct Facts: Sendable, Equatable, Codable {
        let times: TripTimes
        let destination: String
        let price: Money

        /// The words and numbers of the place, so that «1/2» differs from «12» but punctuation and case make no difference.
        var placeWords: [Substring] { destination.lowercased().split { !$0.isLetter && !$0.isNumber } }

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

    private let old: Facts
    private let new: Facts
    private let isCorrection: Bool
    /// Nil unless the deadline was brought forward.
    private let shortened: Deadlines?
    /// In seconds since 1970.
    private let moment: TimeInterval

    /// Nil where nothing has changed that the families are told of.
    init?(from before: TripPlan, to after: TripPlan, deadlines: Deadlines, isCorrection: Bool, at now: Date) {
        old = Facts(before)
        new = Facts(after)
        self.isCorrection = isCorrection
        shortened = deadlines.new < deadlines.old ? deadlines : nil
        moment = now.timeIntervalSince1970
        guard old.times != new.times || old.price != new.price || rewordsPlace || shortened != nil else { return nil }
    }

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
        if let shortened, !movesDays {
            let before: String = words.format.date(shortened.old)
            all.append(words.tr("The last day to answer or withdraw has moved from %@ to %@.", before, words.format.date(shortened.new)))
        }
        return all
    }

    private func priceSentence(_ words: Words) -> String {
        let before: String = words.format.money(old.price)
        let after: String = words.format.money(new.price)
        return new.price > old.price
            ? words.tr("The price has risen from %@ to %@.", before, after) : words.tr("The price has fallen from %@ to %@.", before, after)
    }

    func add(to trip: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("update trip set revisions = revisions || \(JSON([self]))::jsonb where announcement_id = \(trip)")
    }
}
