import Directory
import Events
import Foundation
import Kernel

/// The week of last year that a class can keep: its own, or for a class that had none, that of another class.
///
/// The lender is the class of its grade with most lessons, or else the former class of its pupils. A borrowed week
/// has no rooms, because the lender keeps those.
struct OfferedWeek {
    let lines: [TimetableLine]
    let lender: ClassRecord?
    /// The subgroups that a borrowed week needs and the class does not have.
    let newGroups: [ClassGroup]

    init(
        to record: ClassRecord, from sources: [ClassRecord], among records: [ClassRecord], _ last: LastYear,
        _ groups: [UUID: ClassGroup], change: UUID
    ) {
        func week(of one: ClassRecord) -> [TimetableLine] {
            last.week.filter { groups[$0.group]?.classIDs.contains(one.id) == true }
        }
        let own: [TimetableLine] = week(of: record)
        let parallel: [ClassRecord] = own.isEmpty ? records.filter { $0.name.grade == record.name.grade } : []
        let fullest: [ClassRecord] = parallel.map { (record: $0, count: week(of: $0).count) }
            .sorted { $0.count > $1.count }.map(\.record)
        guard own.isEmpty, let lender = (fullest + sources).first(where: { !week(of: $0).isEmpty }) else {
            lines = own
            lender = nil
            newGroups = []
            return
        }
        let known: [ClassGroup] = groups.values.filter { $0.kind == .subgroup && $0.classIDs == [record.id] }
        var made: [ClassGroup] = []
        lines = week(of: lender).map { line in
            var group: UUID = record.id
            if let part = groups[line.group], part.kind == .subgroup {
                let subject: String = part.subject ?? line.subject
                let same = (known + made).first {
                    $0.subject == subject && $0.title.lowercased() == part.title.lowercased()
                }
                let taken =
                    same ?? ClassGroup(madeBy: change, title: part.title, subject: subject, classIDs: [record.id])
                if same == nil { made.append(taken) }
                group = taken.id
            }
            return TimetableLine(
                id: .derived(from: line.id, "lent to \(record.id.text)"), group: group, weekday: line.weekday,
                number: line.number, subject: line.subject, rooms: [], teachers: [], weeks: line.weeks)
        }
        self.lender = lender
        newGroups = made
    }
}
