import Directory
import Events
import Foundation
import Kernel
import Web

/// The ranked account of a child, from which letters, alerts and the home page's whole day are made.
struct ChildReport: Sendable {
    /// Whom a report is about, and what is known beside the notices. It holds only what the reader may know.
    struct Background: Sendable {
        let childID: UUID
        let isWoman: Bool
        let today: Day
        var showsAmounts = true
        /// Nil for a reader who may not pay.
        var topUp: TopUpOffer?
        /// Whether the reader may send notes of absence and write to the teachers.
        var isRepresentative = false
        /// Nil where they are not known: then nothing is said of a missing note.
        var notes: [AbsenceNote]?
        var funds: Funds?
        var taught: [TaughtLesson] = []
        /// The open matters, beside which the report asks for nothing; nil for an alert or a log, which tell only their notices.
        var asked: [Matter]?
        /// The coming trips that the family has answered; empty for a log, which lists every charge.
        var trips: [TripStory.Told] = []
    }

    /// The money on the account now.
    struct Funds: Sendable {
        let free: Money
        let forecast: MoneyForecast?
        /// Money for fewer school days than these will not last.
        let daysToLast: Int
    }

    /// The weightiest first; those of one weight in the order of time.
    let matters: [Matter]
    private let words: Words

    /// - Parameters:
    ///   - notices: those that the reader may see.
    ///   - plans: what comes, in the order of time.
    init(_ notices: [Notice], _ background: Background, plans: [Matter] = [], _ words: Words) {
        var sorter = MatterSorter(notices, background, words)
        let news: [Matter] = if let asked = background.asked { sorter.takeAll(beside: asked) } else { sorter.takeAll() }
        matters = Self.inOrderOfDays(Self.joined(news, plans, words).sorted { $0.weight < $1.weight })
        self.words = words
    }

    /// Returns the news and the plans together. The news of an early end and the plan of the remaining days become one matter.
    private static func joined(_ news: [Matter], _ plans: [Matter], _ words: Words) -> [Matter] {
        var plans: [Matter] = plans
        var others: [Matter] = []
        for matter in news {
            if let told = matter.only?.homeDaysNews, told.change == .shortened,
                let place = plans.firstIndex(where: { $0.homeDays?.kind == told.days.kind && $0.homeDays?.last == told.days.last })
            {
                plans[place].headline = matter.headline
                plans[place].line = words.tr("The period is shortened. %@", plans[place].line)
            } else {
                others.append(matter)
            }
        }
        return others + plans
    }

    /// Sorts the plans of the calendar and the news of days at home among themselves, so that the nearest days are read first.
    private static func inOrderOfDays(_ matters: [Matter]) -> [Matter] {
        let dated: [(place: Int, day: Day)] = matters.indices.compactMap { place in
            let day: Day? = matters[place].begins ?? matters[place].only?.homeDaysNews?.days.first
            return day.map { (place: place, day: $0) }
        }
        var sorted: [Matter] = matters
        for (slot, next) in zip(dated, dated.sorted { $0.day < $1.day }) { sorted[slot.place] = matters[next.place] }
        return sorted
    }

    func matters(of rank: Matter.Rank) -> [Matter] { matters.filter { $0.listedWeight.rank == rank } }

    /// What comes, in the order of days. A day begins with its hours.
    var ahead: [Matter] {
        let dated: [(matter: Matter, day: Day)] = matters(of: .coming).compactMap { matter in
            if case .unusualDay(let unusual)? = matter.only?.facts { return (matter, unusual.day) }
            return (matter.begins ?? matter.day ?? matter.only?.homeDaysNews?.days.first).map { (matter, $0) }
        }
        return dated.sorted { ($0.day, $0.matter.weight == .nextDay ? 0 : 1) < ($1.day, $1.matter.weight == .nextDay ? 0 : 1) }
            .map(\.matter)
    }

    /// The weight of what `headlines` begins with.
    var weight: Matter.Weight {
        min(matters.first { $0.headline != nil }?.weight ?? .payment, weightOfMarks == .mark ? .payment : .failingMarks)
    }

    /// The marks of lessons without the attempts that were retaken.
    private var standingMarks: [Matter] { matters.filter { $0.weight == .mark && $0.headline != nil } }

    /// Where all marks together stand among the headlines.
    var weightOfMarks: Matter.Weight {
        standingMarks.count { $0.value.map(MarkValue.hasFailing) == true } > 1 ? .failingMarks : .mark
    }

    /// What happened in a few words each, the weightiest first. All marks are one; routine counts only when alone.
    var headlines: [String] {
        let told: [Matter] = matters.filter { $0.headline != nil }
        let news: [Matter] = told.filter { !$0.weight.isRoutine }
        guard !news.isEmpty else {
            let passage: Matter? = told.last { $0.weight == .passage }
            return ([passage].compactMap(\.self) + told.filter { $0.weight == .payment }).compactMap(\.headline)
                .withoutRepeats
        }
        let others: [Matter] = news.filter { $0.weight != .mark }
        var headlines: [String] = others.compactMap(\.headline)
        if let marks = marksWithDays { headlines.insert(marks, at: others.count { $0.weight < weightOfMarks }) }
        return headlines.withoutRepeats
    }

    /// A count of marks says its days, if they are several.
    private var marksWithDays: String? {
        let days: [Day] = standingMarks.compactMap(\.only?.day)
        guard let marks = marksInShort, days.count > 3, let first = days.min(), let last = days.max(), first < last
        else { return marksInShort }
        return words.tr("%@ over %@", marks, words.format.days(first, last))
    }

    /// Whether `marksInShort` counts the marks, as in «4 оценки».
    var countsMarks: Bool { standingMarks.count > 3 }

    /// Up to three marks with their subjects; more are counted.
    var marksInShort: String? {
        let marks: [Matter] = standingMarks
        guard !marks.isEmpty else { return nil }
        guard countsMarks else { return marks.compactMap(\.headline).joined(separator: ", ") }
        return words.tally(of: marks.compactMap(\.value))
    }
}
