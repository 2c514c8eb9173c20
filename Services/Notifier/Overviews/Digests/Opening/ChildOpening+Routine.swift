import Events
import Foundation
import Kernel
import Web

/// What an ordinary day or week adds to the news.
extension ChildOpening {
    /// Says that the child stayed at home with a note, unless the register's entries say so already.
    mutating func addAbsence(of story: ChildDay) {
        let isRecorded: Bool = story.routine == nil && story.lessons.allSatisfy { $0.isClub || story.isMarkedAbsent(from: $0) }
        guard story.isExcused, !isRecorded || !clauses.contains(where: { $0.weight == .excusedAbsence }) else { return }
        clauses.removeAll { $0.weight == .excusedAbsence }
        add(
            maker.deed(
                .excusedAbsence, he: words.tr("was (he) off school today, and the school knows"),
                she: words.tr("was (she) off school today, and the school knows"), noun: words.tr("an absence today known to the school")))
    }

    /// Counts all of the week's missed lessons where notes cover more than the register has entries for.
    mutating func addAbsences(of week: ChildWeek) {
        guard !week.partlyRecordedDays.isEmpty else { return }
        let missed: Int = week.days.flatMap(\.lessons).count { $0 == .missed }
        let lessons: String = words.tr("%@ this week", words.trn(missed, "%d lesson", "%d lessons"))
        clauses.removeAll { $0.weight == .excusedAbsence }
        add(
            maker.deed(
                .excusedAbsence, he: words.tr("missed (he) %@", lessons), she: words.tr("missed (she) %@", lessons),
                noun: words.tr("%@ this week", words.trn(missed, "%d lesson missed", "%d lessons missed"))))
    }

    /// Leads with a missing entry in the words of the home page, which claim no absence.
    mutating func addMissingEntry(of story: ChildDay) {
        guard story.missesEntry, !daysWithoutEntry.contains(story.day) else { return }
        add(maker.event(.unexplainedAbsence, words.status(of: story)))
    }

    mutating func addMissingEntries(of week: ChildWeek) {
        let days: [Day] = week.days.filter(\.missesEntry).map(\.day).filter { !daysWithoutEntry.contains($0) }
        guard !days.isEmpty else { return }
        add(maker.event(.unexplainedAbsence, words.tr("entry not recorded on %@", words.dates(days))))
    }

    private mutating func add(_ clause: Clause) { clauses = (clauses + [clause]).sorted { $0.weight < $1.weight } }

    /// Returns the hours at school or the reason for a day at home, or else a top-up.
    func routine(of story: ChildDay, _ changed: [Notice]) -> Clause? {
        if let entered = story.notices.last(where: { $0.kind == .entered }) {
            guard !entered.isTimeUnknown else {
                return maker.deed(
                    .passage, he: words.tr("came (he) to school"), she: words.tr("came (she) to school"), noun: words.tr("a day at school"))
            }
            let from: String = words.format.time(entered.at)
            guard case .out(let left) = story.presence, !story.isUntimed(left) else {
                return maker.deed(
                    .passage, he: words.tr("came (he) to school at %@", from), she: words.tr("came (she) to school at %@", from),
                    noun: words.tr("a school day that began at %@", from))
            }
            let until: String = words.format.time(left)
            return maker.deed(
                .passage, he: words.tr("was (he) at school from %@ to %@", from, until),
                she: words.tr("was (she) at school from %@ to %@", from, until), noun: words.tr("a school day from %@ to %@", from, until))
        }
        if let home = story.daysAtHome { return atHome(home, .passage) }
        let sum: Money = changed.compactMap { if !$0.isEnded, case .topUp(let amount, _) = $0.facts { amount } else { nil } }.total
        return sum > .zero ? maker.circumstance(.payment, words.tr("the account was topped up by %@", words.format.money(sum))) : nil
    }

    /// Returns the week's attendance and how the averages moved. No absence is denied while a lesson is unaccounted for.
    func asides(of week: ChildWeek) -> [Clause] {
        let lessons: [ChildWeek.OneDay.Lesson] = week.days.flatMap(\.lessons)
        let missed: Int = lessons.count { $0 == .missed }
        var found: [Clause] = []
        if let tally = week.tally(words) {
            found.append(maker.event(.passage, words.tr("%@ this week", tally)) { words.tr("%@ had %@ this week", $0, tally) })
        }
        if !clauses.contains(where: { [.unexplainedAbsence, .excusedAbsence, .mismatch].contains($0.weight) }) {
            if missed > 0 {
                found.append(maker.possession(.passage, words.trn(missed, "%d lesson missed", "%d lessons missed")))
            } else if !week.isToldInDays, lessons.contains(.there), !lessons.contains(.unknown), clauses.allSatisfy({ $0.common != nil }) {
                // Full attendance stands beside the child's name, so the opening has it only for want of other news.
                found.append(maker.event(.passage, words.tr("no lessons were missed")) { words.tr("%@ missed no lessons", $0) })
            }
        }
        let rose: [String] = week.subjects.filter { $0.movement > 0 }.map(\.name)
        let fell: [String] = week.subjects.filter { $0.movement < 0 }.map(\.name)
        let movement: [String] = [
            fell.isEmpty ? nil : words.tr("the average %@ went down", words.inSubjects(fell)),
            rose.isEmpty ? nil : words.tr("the average %@ went up", words.inSubjects(rose)),
        ].compactMap(\.self)
        guard !movement.isEmpty, !clauses.contains(where: { [.failingResult, .result].contains($0.weight) }) else { return found }
        return found + movement.map { maker.circumstance(.passage, $0) }
    }
}
