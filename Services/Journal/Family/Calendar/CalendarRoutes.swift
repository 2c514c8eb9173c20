import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The routes by which families create and revoke calendar links, and calendar programs read them (BY-16).
package enum CalendarRoutes {
    /// - Parameter publicAddress: `https://cabinet.example`.
    package static func add(to book: inout RouteBook, _ database: Database, publicAddress: String) {
        let child = RouteSubject.child(parameter: "child")
        book.page("/journal/children/{child}/calendar", .readCalendar, about: child) { try await CalendarPage(for: $0, database) }
        book.post("/journal/children/{child}/calendar", .readCalendar, about: child) { visit in
            let id = try visit.uuid("child")
            let secret = try await database.transaction { tx in
                try CalendarLink.make(id, for: visit.viewer, at: visit.now, in: tx)
            }
            let address = secret.map { publicAddress + Routes.address("/journal/calendars/{secret}", $0) }
            return .page(
                try await CalendarPage(for: visit, database, made: address, isFull: secret == nil), secret == nil ? .conflict : .ok)
        }
        book.post("/journal/children/{child}/calendar/{link}/end", .readCalendar, about: child) { visit in
            let id = try visit.uuid("child")
            let link = try visit.uuid("link")
            try await database.transaction { try CalendarLink.end(link, of: id, for: visit.viewer.personID, in: $0) }
            return .seeOther(Routes.address("/journal/children/{child}/calendar", id))
        }
        book.open(.get, "/journal/calendars/{secret}") { try await calendar($0, database) }
    }

    /// Returns the iCalendar feed.
    /// Calendar programs poll it every few hours without signing in: the secret in the URL is the only credential.
    private static func calendar(_ visit: Visit, _ database: Database) async throws -> Answer {
        let secret = try visit.parameter("secret")
        let calendar = try await database.transaction { tx -> ICalendar? in
            guard let (link, child) = try CalendarLink.read(secret, at: visit.now, in: tx), !child.hasLeft else {
                return nil
            }
            let zone = try Directory.zone(of: child.schoolID, in: tx)
            let today = zone.day(of: visit.now)
            let school = try SchoolEvents.of(
                child, on: today, zone, holidays: visit.tr("Holidays"), cancelled: { visit.tr("Cancelled: %@", $0) },
                remote: visit.tr("Remotely"), atHome: { HomeEvents.of($0, from: today - SchoolEvents.back, visit) }, in: tx)
            guard let school, let places = try PupilPlaces(of: child, in: tx) else { return nil }
            let days: ChildDays = try ChildDays(of: child, SchoolTimetable.of(school: child.schoolID, in: tx), in: tx)
            let meals = try MealCutOff.of(child.schoolID, from: today, through: today + SchoolEvents.ahead, in: tx)
                .filter { places.school(on: $0.day) == child.schoolID && !days.areMealsOff(on: $0.day) }
            let events = school + meals.map { $0.event(for: days, visit, in: zone) }
            return ICalendar(
                name: [child.name?.given, child.className?.text].compactMap(\.self).joined(separator: ", "),
                events: try EventSequences.numbered(events, link: link, on: today, at: visit.now, in: tx))
        }
        guard let calendar else { throw Problem.notFound }
        return .bytes(Data(calendar.text(at: visit.now).utf8), type: "text/calendar; charset=utf-8")
    }
}
