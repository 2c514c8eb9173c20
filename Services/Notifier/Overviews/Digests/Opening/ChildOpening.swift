import Directory
import Events
import Foundation
import Kernel
import Web

/// What a letter's first lines can say of one child. It never quotes a teacher, because a locked phone shows them (JR-15).
struct ChildOpening: Sendable {
    let maker: ClauseMaker
    let words: Words
    /// The facts, the weightiest first.
    var clauses: [Clause] = []
    /// What is added to a single sentence.
    var asides: [Clause] = []
    /// What is said when there is nothing else.
    var routine: Clause?
    /// The days on which nothing has seen the child, though the gates worked.
    let daysWithoutEntry: [Day]

    /// - Parameters:
    ///   - week: the days of a weekly letter, whose marks count as new even if they were corrected.
    ///   - missesEntry: whether nothing has seen him today, of which Journal alerts only after an hour.
    ///   - canWait: whether a matter is a request or a low balance that can wait for the next letter.
    init(
        _ report: ChildReport, of child: ChildRecord, _ card: ReportCard?, today: Day, week: ClosedRange<Day>? = nil,
        missesEntry: Bool = false, canWait: (Matter) -> Bool = { _ in false }, _ words: Words
    ) {
        maker = ClauseMaker(child.name?.given ?? child.accountNumber, child.gender, words)
        self.words = words
        let told: [Matter] = report.matters.filter { $0.headline != nil && !$0.weight.isRoutine }
        func notices(_ weights: Matter.Weight...) -> [Notice] { told.filter { weights.contains($0.weight) }.flatMap(\.notices) }
        daysWithoutEntry = Set(notices(.unexplainedAbsence).filter(\.isMissingEntry).map(\.day) + (missesEntry ? [today] : [])).sorted()
        let results: [Clause] = told.filter { [.failingResult, .result].contains($0.weight) }.map { matter in
            let failed: Notice.Mark? = notices(.failingResult).last?.mark
            return result(matter, card, followsFailing: failed.map { $0.work == matter.notices.first?.mark?.work } == true)
        }
        let all: [[Clause]] = [
            results, marks(notices(.mark), week: week, besideResults: !results.isEmpty),
            [risk(notices(.failingTerm), isLow: true), risk(notices(.failingTerm), isLow: false)].compactMap(\.self),
            [remarks(notices(.remark), beside: notices(.mark)), comments(notices(.praise))].compactMap(\.self),
            [lateness(notices(.lateness)), missingEntry(today: week == nil ? today : nil)].compactMap(\.self),
            told.compactMap { matter in
                var one: Clause? = clause(of: matter, today: week == nil ? today : nil)
                one?.canWait = canWait(matter)
                return one
            },
        ]
        clauses = Array(all.joined()).withoutRepeats.sorted { $0.weight < $1.weight }
    }

    /// Returns the child's one or two sentences, without what is said of the whole family.
    func lead(without common: [LetterContent.Lead]) -> LetterContent.Lead {
        let own: [Clause] = clauses.filter { clause in !common.contains { $0 == clause.common } }
        // What has happened goes before what is planned, unless the plan changes when the child goes to school.
        let news: [Clause] = own.filter { $0.weight != .work && $0.weight != .other && !$0.canWait }
        let rest: [Clause] = [Matter.Weight.work, .other].compactMap { weight in own.first { $0.weight == weight } }
        let leading: [Clause] = news + rest + asides
        let waiting: [Clause] = own.filter(\.canWait)
        let chosen: [Clause] = (leading.isEmpty ? [routine].compactMap(\.self) : leading) + waiting
        let first: Clause =
            chosen.first ?? maker.event(.payment, words.tr("no special news")) { words.tr("there is no special news about %@", $0) }
        let sentences: [String] = [first.named] + chosen.dropFirst().prefix(1).map { maker.wording(of: $0, after: first) }
        let name: String? = maker.genitive.flatMap { first.named.hasPrefix(maker.name) ? nil : $0 }
        return LetterContent.Lead(
            weight: (first.canWait ? .payment : first.weight).rawValue, headline: maker.headline(first).shortened(to: 110),
            sentence: sentences.map(\.asSentence).joined(separator: ". "), name: name ?? maker.name)
    }
}
