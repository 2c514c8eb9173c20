import Foundation
import Kernel
import Web

/// What the gradebook of a club or course shows beside a lesson: its hours, and the way to a meeting outside them.
struct OpenMeeting: Encodable, Sendable, Equatable {
    static let otherDay: Input<Day?> = Input.day("day", .tr("Another day")).optional

    let date: Day
    /// `15:00–15:45`.
    let hours: String
    /// The address of the group's page; nil for a substitute, who knows this meeting alone.
    let groupPage: String?
    /// The address to which ``choosing`` is sent.
    let opening: String
    let choosing: Field
    /// The address of one more meeting on the same day; nil until the open one is recorded.
    let another: String?

    /// Returns nil for a lesson of a class.
    init?(_ key: LessonKey, _ learners: Learners, isRecorded: Bool, _ visit: Visit) {
        guard let journal = learners.journal else { return nil }
        let group: UUID = learners.id
        date = key.day
        hours = key.meetingHours(learners.timetable.bell(key.number, of: group, on: key.day), visit)
        groupPage = learners.only == nil ? Routes.address("/journal/groups/{group}", group) : nil
        opening = Routes.address("/journal/groups/{group}/gradebook", group)
        choosing = FormRenderer(for: visit, typed: nil).field(Self.otherDay, key.day)
        let next: Int? = isRecorded ? journal.nextNumber(on: key.day, learners.timetable, today: visit.today) : nil
        another = next.map { TeacherAddress.gradebook(group, journal.group.subject, key.day, $0, group: group) }
    }
}
