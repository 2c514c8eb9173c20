import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The results of classes for one period: of the pupils who are there at its end, wherever the marks were set.
struct PeriodResults: Sendable {
    struct Pupil: Sendable {
        let id: UUID
        let classID: UUID
        /// The pupil's results, by subject.
        let values: [String: String]
        let behaviour: String?
        /// The subjects in which he has no result although classmates have, or in which he had no subgroup.
        let lacking: [String]
        /// Nil without marks, and while a lacking subject may still change his category.
        let standing: PupilStanding?
        /// The pupil's lowest result, by which he counts in the figures of his class.
        let lowest: String?
    }

    /// The missing results, by class.
    let missing: [UUID: MissingResults]
    private let byClass: [UUID: [Pupil]]

    init(_ classes: [ReportClass], today: Day, in tx: borrowing Transaction) throws {
        let questions = classes.compactMap { one in
            one.markedPart.map { MissingResults.Question(plan: one.plan, pupils: one.pupils, part: $0, days: one.days) }
        }
        let set = questions.isEmpty ? [:] : try MissingResults.results(questions, in: tx)
        // A period that has not begun lacks nothing.
        let missing = try MissingResults.of(questions.filter { $0.days.firstDay <= today }, today: today, in: tx)
        self.missing = missing
        var byClass: [UUID: [Pupil]] = [:]
        let settings: SubjectSettings? = try classes.first.map { try SubjectSettings.of(school: $0.record.schoolID, in: tx) }
        for one in classes {
            let uncounted: Set<String> = settings?.withoutResults(grade: one.name.grade, year: one.days.year) ?? []
            var values: [UUID: [String: String]] = [:]
            let subjects: Int = set[one.id]?.count ?? 0
            for (subject, results) in set[one.id] ?? [:] {
                let isCounted: Bool = !uncounted.contains(subject)
                for (pupil, value) in zip(results.pupils, results.values) where isCounted || !Figures.ladder.contains(value) {
                    values[pupil, default: Dictionary(minimumCapacity: subjects)][subject] = value
                }
            }
            let begun: [String: Set<UUID>] = (missing[one.id]?.lacking ?? [:]).filter { set[one.id]?[$0.key] != nil }
            let gaps: [String: Set<UUID>] = begun.merging(missing[one.id]?.groupless ?? [:]) { $0.union($1) }
            byClass[one.id] = one.pupils.map { id in
                var own = values[id] ?? [:]
                let behaviour = own.removeValue(forKey: Behaviour.subject)
                let lacking: [String] = gaps.filter { $0.value.contains(id) }.keys.sorted()
                let standing: PupilStanding? = PupilStanding(Array(own.values))
                return Pupil(
                    id: id, classID: one.id, values: own, behaviour: behaviour, lacking: lacking,
                    standing: lacking.isEmpty || standing == .failing ? standing : nil,
                    lowest: Figures.lowest(of: own.values))
            }
        }
        self.byClass = byClass
    }

    /// Whether a pupil's result is awaited and not set.
    func lacks(_ pupil: Pupil, _ subject: String) -> Bool { missing[pupil.classID]?.lacking[subject]?.contains(pupil.id) == true }

    /// Returns the notice that `count` results are missing; empty for 0.
    static func gap(of count: Int, _ visit: Visit) -> [String] {
        MissingResults.words(count, visit).map {
            [visit.tr("The report is not complete: %@. Its figures and lists count only the marks that are set.", $0)]
        } ?? []
    }

    func pupils(of classes: [ReportClass]) -> [Pupil] { classes.flatMap { byClass[$0.id] ?? [] } }

    /// Returns the figures of the classes together, counting each pupil by his lowest mark.
    func figures(of classes: [ReportClass]) -> Figures { Figures(pupils(of: classes).compactMap(\.lowest)) }

    /// Returns each subject's figures over the classes together.
    func subjectFigures(of classes: [ReportClass]) -> [String: Figures] {
        var counts: [String: [String: Int]] = [:]
        for pupil in pupils(of: classes) {
            for (subject, value) in pupil.values { counts[subject, default: [:]][value, default: 0] += 1 }
        }
        return counts.mapValues { Figures(counts: $0) }
    }

    /// Sentences that say which results the figures lack; none when the report is complete.
    func gaps(of classes: [ReportClass], _ visit: Visit) -> [String] {
        let all = classes.compactMap { missing[$0.id] }
        let count: Int = Set(all.flatMap { $0.unplaced.values.joined() }).count
        let unplaced: [String] = MissingResults.words(unplaced: count, visit).map { [$0 + "."] } ?? []
        guard classes.count == 1, let missing = all.first else {
            return Self.gap(of: all.reduce(0) { $0 + $1.total }, visit) + unplaced
        }
        let subjects = missing.counts.sorted { $0.key < $1.key }.map { "\($0.key) — \($0.value)" }.joined(separator: ", ")
        let unset = MissingResults.words(missing.total, visit).map {
            visit.tr("The report is not complete: %@ (%@). Its figures and lists count only the marks that are set.", $0, subjects)
        }
        let unmarked =
            missing.unmarked.isEmpty
            ? nil : visit.tr("Not counted, because they have no marks in this period: %@.", missing.unmarked.joined(separator: ", "))
        return [unset, unmarked].compactMap(\.self) + unplaced
    }

    /// Sentences about the classes that have no marks for the scope's period, or have them for a longer one.
    static func exceptions(among classes: [ReportClass], _ scope: ReportScope, _ visit: Visit) -> [String] {
        func grades(_ isMeant: (ReportClass) -> Bool) -> String? {
            let found = Set(classes.filter(isMeant).map(\.name.grade)).sorted()
            return found.isEmpty ? nil : found.map(String.init).joined(separator: ", ")
        }
        let days = scope.days
        return [
            !classes.isEmpty && classes.allSatisfy { $0.name.grade <= 1 } ? visit.tr("The first grade has no marks.") : nil,
            grades { $0.name.grade > 1 && $0.part == nil }.map {
                visit.tr("Grades %@ get no marks for this period: theirs ends later.", $0)
            },
            grades { $0.markedPart != nil && !days.isYear && $0.days.firstDay < days.starts }.map {
                visit.tr("Grades %@ count with all of their own period, which ends with this one.", $0)
            },
        ].compactMap(\.self)
    }
}
