import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Stores the bells, holidays and menus that other services publish, for the schools' public pages and for what comes.
enum WhatSchoolsTell {
    /// How many days a past menu is stored.
    private static let days = 14

    static func remember(menus: [Received<MenuPublished>], at now: Date, in tx: borrowing Transaction) throws {
        let first = SchoolZone.moscow.day(of: now) - days
        // In one order, so that copies never wait for each other in a ring.
        for heard in menus.sorted(by: { $0.event.menuID < $1.event.menuID }) where heard.event.day >= first {
            let menu = heard.event
            try tx.execute(
                """
                insert into published_menu as known (menu_id, school_id, day, meals, ended, version)
                values (\(menu.menuID), \(menu.schoolID), \(menu.day), \(JSON(menu.meals)), \(menu.ended), \(heard.version))
                on conflict (menu_id) do update set day = excluded.day, meals = excluded.meals, ended = excluded.ended,
                    version = excluded.version
                where excluded.version > known.version
                """)
        }
        try tx.execute("delete from published_menu where day < \(first)")
    }

    static func remember(hours: [Received<SchoolHoursChanged>], in tx: borrowing Transaction) throws {
        for heard in hours.sorted(by: { $0.event.schoolID < $1.event.schoolID }) {
            let hours = heard.event
            try tx.execute(
                """
                insert into school_hours as known (school_id, bells, holidays, changed_bells, version)
                values (\(hours.schoolID), \(JSON(hours.bells)), \(JSON(hours.holidays)), \(JSON(hours.changedBells ?? [])),
                    \(heard.version))
                on conflict (school_id) do update set bells = excluded.bells, holidays = excluded.holidays,
                    changed_bells = excluded.changed_bells, version = excluded.version
                where excluded.version \(VersionRule(for: [heard]).comparison) known.version
                """)
        }
    }
}
