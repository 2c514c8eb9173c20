import Directory
import Foundation
import Kernel
import Web

/// Lines of a timetable in words, for people who compare two of them.
struct LineWords {
    /// Clashes are pairs of lines, so a wrong file can have millions. The search ends at this many.
    static let maximumClashes: Int = 1000

    private let planner: Planner
    private let groups: [UUID: NeededGroups.New]
    private let homes: [UUID: [UUID]]
    private let visit: Visit

    init(_ planner: Planner, _ matched: MatchedTimetable, _ visit: Visit) {
        self.planner = planner
        groups = Dictionary(matched.groups.new.map { ($0.id, $0) }, uniquingKeysWith: { $1 })
        homes = matched.homes
        self.visit = visit
    }

    func className(_ id: UUID) -> String { planner.classes.first { $0.id == id }?.name.text ?? "…" }

    private func classes(of group: UUID) -> [UUID] { homes[group] ?? planner.timetable.classes(of: group) }

    /// Returns the weeks in which a lesson is held; nil for every week.
    static func weeks(_ weeks: WeekMask, _ visit: Visit) -> String? {
        weeks == .everyWeek ? nil : weeks.text == "10" ? visit.tr("odd weeks") : weeks.text == "01" ? visit.tr("even weeks") : weeks.text
    }

    private func words(
        _ group: UUID, _ weekday: Int, _ number: Int, _ subject: String, _ teachers: [UUID], _ rooms: [String], _ weeks: WeekMask
    ) -> String {
        let cycle: String? = Self.weeks(weeks, visit)
        let parts = [subject, groups[group]?.title ?? planner.timetable.part(group)?.title, cycle] + teachers.map(planner.name) + rooms
        return "\(visit.format.weekday(number: weekday)), \(number). \(parts.compactMap(\.self).joined(separator: ", "))"
    }

    /// Returns the day, number, classes and content that a changed lesson has by the timetable.
    func lesson(of change: LessonChange) -> String {
        let place: LessonChange.Place = change.home ?? change.held
        let who: String = classes(of: change.group).map(className).joined(separator: ", ")
        return "\(visit.format.date(place.day)), \(place.number). \(who) \(planner.words(change.was ?? change.now))"
    }

    /// Returns a changed lesson as it is to be held, and the new lesson that its teacher has then.
    func clash(of busy: OutdatedChanges.BusySubstitute) -> String {
        func who(_ group: UUID) -> String { planner.title(ofClub: group) ?? classes(of: group).map(className).joined(separator: ", ") }
        let change: LessonChange = busy.change
        let hour: String =
            planner.timetable.hours(ofMeeting: change.held.number, of: change.group, on: change.held.day)?.starts.text
            ?? "\(change.held.number)."
        return "\(visit.format.date(change.held.day)), \(hour) \(who(change.group)) \(change.now.subject). "
            + visit.tr("%@ teaches %@ then: %@", planner.name(busy.teacher), who(busy.line.group), busy.line.subject)
    }

    /// Returns a sentence for each handover that stays or ends, with its gradebooks.
    func handovers(_ all: HandoversInImport?) -> [String] {
        guard let all else { return [] }
        return all.outcomes.flatMap { outcome -> [String] in
            let handover: LoadHandover = outcome.handover
            let days: String =
                handover.until.map { visit.format.days(handover.from, $0) } ?? visit.tr("since %@", visit.format.date(handover.from))
            let end: String =
                handover.from < all.from
                ? visit.tr("The file names another teacher, so its last day becomes %@.", visit.format.date(all.from - 1))
                : visit.tr("The file names another teacher, so it is undone.")
            let fates: [(Set<HandedGradebook>, String)] = [(outcome.kept, visit.tr("It stays in force.")), (outcome.ended, end)]
            return fates.filter { !$0.0.isEmpty }.map { books, fate in
                let titles: [String] = books.map { "\(classes(of: $0.group).map(className).joined(separator: ", ")) \($0.subject)" }
                let what: String = Set(titles).sorted().joined(separator: "; ")
                return "\(planner.name(handover.teacher)) → \(planner.name(handover.successor)), \(days): \(what). \(fate)"
            }
        }
    }

    /// Returns the added and ended lessons in words, class by class; unchanged classes are left out.
    func parts(_ difference: ReplaceLines.Difference) -> [FilePage.ClassPart] {
        var added: [UUID: [String]] = [:]
        var ended: [UUID: [String]] = [:]
        for (newLine, _) in difference.added.sorted(by: {
            ($0.newLine.weekday, $0.newLine.number) < ($1.newLine.weekday, $1.newLine.number)
        }) {
            for schoolClass in classes(of: newLine.group) {
                added[schoolClass, default: []].append(
                    words(newLine.group, newLine.weekday, newLine.number, newLine.subject, newLine.teachers, newLine.rooms, newLine.weeks))
            }
        }
        // A line that was to end later and is added again does not end for the reader.
        for (line, _) in difference.ended where line.until == nil || !difference.added.contains(where: { $0.newLine.isSame(as: line) }) {
            for schoolClass in classes(of: line.group) {
                ended[schoolClass, default: []].append(
                    words(line.group, line.weekday, line.number, line.subject, line.teachers, line.rooms, line.weeks))
            }
        }
        return planner.classes.compactMap { schoolClass in
            let more = added[schoolClass.id] ?? []
            let less = (ended[schoolClass.id] ?? []).withoutRepeats
            guard !more.isEmpty || !less.isEmpty else { return nil }
            let counts = [
                more.isEmpty ? nil : visit.trn(more.count, "%d new", "%d new"),
                less.isEmpty ? nil : visit.trn(less.count, "%d ends", "%d end"),
            ]
            return .init(name: schoolClass.name.text, words: counts.compactMap(\.self).joined(separator: ", "), added: more, ended: less)
        }
    }

    /// Teachers who would be in two places at once, and rooms that two classes would need (LS-12).
    ///
    /// - Parameter first: the day from which the lines are to hold.
    func clashes(_ newLines: [ReplaceLines.NewLine], from first: Day, sharedRooms: Set<String> = []) -> [String] {
        var found: [String] = []
        let sorted: [ReplaceLines.NewLine] = newLines.sorted { $0.number < $1.number }
        for (weekday, all) in Dictionary(grouping: sorted, by: \.weekday).sorted(by: { $0.key < $1.key }) {
            // Only lines with a teacher or a room in common are compared.
            let needs: [[String]] = all.map { $0.teachers.map(\.text) + $0.rooms.filter { !sharedRooms.contains($0) } }
            var users: [String: [Int]] = [:]
            for (index, own) in needs.enumerated() {
                for need in own { users[need, default: []].append(index) }
            }
            for (index, one) in all.enumerated() {
                let rivals: [Int] = Set(needs[index].flatMap { users[$0] ?? [] }).filter { $0 > index }.sorted()
                for other in rivals.lazy.map({ all[$0] }) where one.weeks.meets(other.weeks) {
                    let teachers: [UUID] = one.teachers.filter(other.teachers.contains)
                    let rooms: [String] = one.rooms.filter { other.rooms.contains($0) && !sharedRooms.contains($0) }
                    guard !teachers.isEmpty || !rooms.isEmpty,
                        !planner.timetable.sitTogether(
                            .init(subject: one.subject, teachers: one.teachers, rooms: one.rooms), of: classes(of: one.group),
                            .init(subject: other.subject, teachers: other.teachers, rooms: other.rooms), of: classes(of: other.group)),
                        planner.timetable.overlap(
                            (one.number, classes(of: one.group)), (other.number, classes(of: other.group)), onEvery: weekday, from: first)
                    else { continue }
                    let busy: [String] = teachers.map(planner.name) + rooms
                    for what in busy {
                        let both = [one, other].map { "\(classes(of: $0.group).map(className).joined(separator: ", ")) \($0.subject)" }
                        found.append(
                            "\(visit.format.weekday(number: one.weekday)), \(one.number). \(what): \(both.joined(separator: "; "))"
                        )
                        if found.count == Self.maximumClashes { return found }
                    }
                }
            }
        }
        return found
    }
}
