import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Lists
import Messaging
import Postgres
import Service
import Web

/// Every address of Access and who may use it.
struct AccessRoutes {
    let parts: Parts
    var broker = BrokerPlace()
    let users: BrokerUsers?

    var book: RouteBook {
        let (database, outbox, pages, users) = (parts.database, parts.outbox, parts.pages, users)
        var book = RouteBook(service: "/access", logFile: { [outbox] in try outbox.publish($0, in: $1) })
        book.installedStart(at: "/access/installed", leadingTo: "/access/roll-call")
        book.page("/access/attendance", .seeAttendance, about: .oneself, inputs: AttendancePage.query) {
            try await AttendancePage(for: $0, children: nil, database)
        }
        book.page("/access/children/{child}/attendance", .seeAttendance, about: .child(parameter: "child"), inputs: AttendancePage.query) {
            try await AttendancePage(for: $0, children: [$0.uuid("child")], database)
        }
        book.live("/access/children/{child}/attendance/live", .seeAttendance, about: .child(parameter: "child")) { visit in
            let child = try visit.uuid("child")
            guard let record = try await database.read({ try Directory.child(child, in: $0) }) else { throw Problem.notFound }
            return GateNews.live(visit, "attendance/today", pages, of: record.schoolID, beginsNow: false) {
                try await ChildToday(of: child, for: visit, database)
            }
        }
        book.poll(insteadOf: "/access/children/{child}/attendance/live") { visit in
            let child: UUID = try visit.uuid("child")
            let today: ChildToday = try await ChildToday(of: child, for: visit, database)
            guard let html = pages.render(today, template: "attendance/today", language: visit.language) else { throw Problem.notFound }
            let digest: String = UUID.derived(from: child, html).text
            return LivePoll(digest == visit.liveCursor ? [] : [ServerEvent("change", html)], cursor: digest)
        }
        book.page("/access/children/{child}/overview", .seePupilPage, about: .child(parameter: "child")) { visit in
            try await database.read { try PupilAtEntrance(for: visit, in: $0) }
        }
        PassageForm(database: database, outbox: outbox).add(to: &book)
        GuardRoutes(parts: parts).add(to: &book)
        DeviceDesk(database: database, outbox: outbox, addresses: DeviceAddresses(parts), broker: broker, users: users).add(to: &book)
        CardRoutes(parts: parts, reviewLists: { try ReviewOwnLists.run(atSchoolOf: $0, at: $1, in: $2) }).add(to: &book)
        for door in [ListDoor.cards, .terminalUsers, .terminalLogs] { door.add(to: &book, database, outbox, pages) }
        FireRoutes(database: database).add(to: &book)
        EarlyLeaveRoutes(database: database, outbox: parts.outbox).add(to: &book)
        LibraryRoutes(parts: parts).add(to: &book)
        WardrobeForm(database: database).add(to: &book)
        VisitorRoutes(parts: parts).add(to: &book)
        TownGates.add(to: &book, database)
        PassagesAPI.add(to: &book)
        let (ofSchool, export) = (RouteSubject.school(parameter: "school"), SchoolExport(database: database))
        book.page("/access/schools/{school}/needs", .seeSchoolNeeds, about: ofSchool) {
            try await EntranceNeeds.page(for: $0, database)
        }
        book.page("/access/schools/{school}/year-change/line", .changeYear, about: ofSchool) { try await YearChangeLine(for: $0, database) }
        book.file("/access/schools/{school}/export.zip", .exportSchool, about: ofSchool, holding: .schoolData, inputs: SchoolExport.year) {
            try await export.answer($0)
        }
        book.kept(WhatIsKept.book, of: "access", in: parts.database)
        AccessService.protections.add(to: &book, parts.database, parts.outbox)
        book.askAgain(before: .get, "/access/schools/{school}/export.zip")
        return book
    }
}
