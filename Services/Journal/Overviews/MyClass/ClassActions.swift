import Directory
import Events
import Foundation
import Web

/// What a reader can do from a class's page. Each action asks for the permission of the page that it opens.
enum ClassActions {
    static func all(for record: ClassRecord, _ powers: Powers, _ visit: Visit) -> [LinkRow.Link] {
        guard !record.hasEnded else { return [] }
        let school: UUID = record.schoolID
        var actions: [LinkRow.Link] = []
        if powers.may(.letPupilsGo, at: school, inClass: record.id) {
            actions.append(LinkRow.Link(visit.tr("Let go from lessons"), Routes.address("/journal/classes/{class}/release", record.id)))
        }
        if powers.may(.seeClassList, at: school, inClass: record.id) {
            actions.append(LinkRow.Link(visit.tr("List with birthdays"), Routes.address("/identity/classes/{class}/list", record.id)))
        }
        if powers.may(.writeAnnouncements, at: school, inClass: record.id) {
            actions.append(
                LinkRow.Link(visit.tr("Announcement"), Routes.address("/notifier/announcements/new", query: ["class": record.id])))
        }
        if powers.may(.manageTimetable, at: school) {
            let address: String = Routes.address(
                "/journal/schools/{school}/home-periods/new", school,
                query: ["class": record.id, "kind": HomePeriodKind.suspended.rawValue])
            actions.append(LinkRow.Link(visit.tr("Quarantine and days at home"), address))
        }
        if powers.may(.seeClassPage, at: school) {
            actions.append(LinkRow.Link(visit.tr("Absent in the school"), Routes.address("/journal/schools/{school}/absent", school)))
        }
        return actions
    }
}
