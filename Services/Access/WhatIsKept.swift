import Directory
import Foundation
import Kernel
import Lists
import Postgres

/// What Access keeps about people (ID-38): when one is forgotten, all of it goes. Whoever else knows his cards hears it too.
enum WhatIsKept {
    static let book = KeptBook(
        tables,
        traces: { person, tx in
            try DeviceMessage.forget(person, in: tx)
            try EraseReadings.of(person, in: tx)
            // Later nobody could say at which schools his cards opened.
            try tx.execute(
                "insert into list_change (school_id) select p.school_id from \(Directory.peopleOfSchools) p where p.person_id = \(person)")
            try tx.execute("delete from waiting_card where \(try waitsFor(person, in: tx))")
        })

    /// A line of a card list has no identifier of its person. It is a pupil's while he has its number at its school; one that is nobody's
    /// goes with `SweepWaitingCards`.
    private static func waitsFor(_ person: UUID, in tx: borrowing Transaction) throws -> SQL {
        let child = try Directory.child(person, in: tx)
        return "school_id = \(child?.schoolID) and person_number = \(child?.rosterNumber)"
    }

    /// The condition that the reader may take the child of row `t` on a day. A parent who may not is not shown how the child leaves.
    private static func mayRelease(_ reading: KeptReading, on day: SQL) -> SQL {
        Directory.giverMayRelease("\(reading.viewer.personID)", about: "t.person_id", on: day)
    }

    private static let tables: [KeptTable] = [
        KeptTable("passage", about: ["person_id"], .deleted),
        KeptTable("ended_passage", about: ["person_id"], .deleted),
        KeptTable("passage_correction", about: ["person_id"], merely: ["made_by"], .deleted),
        KeptTable("refusal", about: ["person_id"], .deleted),
        KeptTable("presence", about: ["person_id"], .deleted),
        KeptTable("reading", about: ["person_id"], .blanked("person_id = null, card = null")),
        KeptTable("roll_call_start", about: [], merely: ["begun_by"], .kept("It is the school's record of its alarms.")),
        KeptTable("roll_call_tick", about: ["person_id"], merely: ["ticked_by"], .deleted),
        KeptTable("roll_call_expected", about: ["person_id"], .deleted),
        KeptTable("roll_call_sighted", about: ["person_id"], .deleted),
        KeptTable("noted_presence", about: ["person_id"], .deleted),
        KeptTable("card", about: ["person_id"], .deleted),
        KeptTable(
            "waiting_card", about: [],
            shown: { reading, tx in "select * from waiting_card where \(try waitsFor(reading.person, in: tx))" }, .deleted),
        // The card is the school's.
        KeptTable("spare_card", about: ["person_id"], .blanked("person_id = null, card_id = null, given_on = null")),
        KeptTable("terminal_user", about: ["person_id"], .deleted),
        // The copy stands in the catalogue again; whether it is on the shelf, the next stocktaking says.
        KeptTable(
            "library_loan", about: ["person_id"], merely: ["lent_by", "taken_by"],
            shown: { reading, _ in
                """
                select t.*, b.title, b.author from library_loan t join library_book b on b.id = t.book_id
                where t.person_id = \(reading.person)
                """
            }, .deleted),
        KeptTable("library_leaver", about: ["person_id"], .deleted),
        KeptTable(
            "leave_permission", about: ["person_id"], merely: ["given_by", "withdrawn_by"],
            shown: { reading, _ in
                """
                select t.* from leave_permission t where t.person_id = \(reading.person)
                    and \(mayRelease(reading, on: "\(reading.day)::date")) and \(mayRelease(reading, on: "t.day"))
                """
            }, .deleted),
        KeptTable("trip_place", about: ["person_id"], .deleted),
        KeptTable(
            "noted_absence", about: ["person_id"], merely: ["written_by"], isForGuardians: true,
            shown: { reading, _ in
                """
                select t.* from noted_absence t where t.person_id = \(reading.person) and (t.leaves_at is null
                    or \(mayRelease(reading, on: "\(reading.day)::date")) and \(mayRelease(reading, on: "t.from_on")))
                """
            }, .deleted),
        KeptTable("noted_attendance", about: ["person_id"], .deleted),
        KeptTable(
            "noted_pickup", about: ["person_id"],
            shown: { reading, _ in
                """
                select t.* from noted_pickup t
                where t.person_id = \(reading.person) and \(mayRelease(reading, on: "\(reading.day)::date"))
                """
            }, .deleted),
        KeptTable("alone_permission", about: ["person_id", "given_by"], owner: "given_by", .deleted),
        KeptTable("fire_mode", about: [], merely: ["started_by", "ended_by"], .kept("It is the school's record of its alarms.")),
        KeptTable("wardrobe_coat", about: ["person_id"], .deleted),
        KeptTable(
            "visitor", about: [], merely: ["host_person_id", "announced_by"],
            .kept("Who came to the school goes after the school's own term.")),
        KeptTable("visit", about: [], merely: ["let_in_by", "let_out_by"], .kept("It goes with its visitor.")),
        ListTables.kept,
    ]

    static let hearing = book.hearing(queue: "access.erasures")
}
