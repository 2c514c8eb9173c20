import Events
import Foundation
import HTTPTypes
import Kernel
import Support
import Testing

@testable import Directory
@testable import Web

@Suite("The menu by areas, and what it keeps from page to page") struct SignpostsTests {
    private static let (masha, egor) = (UUID.v7(), UUID.v7())
    private static let mother = Viewer(
        personID: .v7(), sessionID: .v7(), rightsNumber: 1, name: "Сомова Вера Николаевна",
        children: [ChildClaim(id: masha, name: "Маша", accent: .sea), ChildClaim(id: egor, name: "Егор", accent: .plum)])
    private static let worker = Viewer(personID: .v7(), sessionID: .v7(), rightsNumber: 1, name: "Сомова Вера Николаевна")
    private static let ofBrowser = "text/html,application/xhtml+xml"

    private func opening(
        _ viewer: Viewer, sections: [String] = [], starts: [String] = [], about subject: Subject = .oneself, query: String = "",
        cookie: String = "", accept: String = Self.ofBrowser
    ) throws -> Visit {
        var visit = Visit(
            viewer: viewer, isSignedIn: true, sections: sections, closed: [], schools: [], language: .russian, now: Date(), zone: .moscow,
            method: .get, path: "/test/page", head: [.cookie: cookie, .accept: accept], subject: subject, wantsJSON: false, address: "",
            device: nil, parameters: [:], queryItems: Form(encoded: query), body: Data(),
            catalogue: try Pages(nil, prefix: "/test").catalogue)
        visit.starts = starts
        return visit
    }

    private func menu(_ visit: Visit, at section: String) throws -> Signposts {
        try #require(Frame(for: visit, title: "", section: section).menu)
    }

    /// The titles, the current one in brackets.
    private func words(_ links: [Signposts.Link]) -> String {
        links.map { $0.isCurrent ? "[\($0.title)]" : $0.title }.joined(separator: ", ")
    }

    @Test("A family has its areas on top, their sections below, and «Дневник» in the bar") func family() throws {
        let results = try menu(opening(Self.mother), at: "results")
        expectEqual(words(results.top), "Главная, [Учёба], Вход и пропуски, Питание, Финансы, Кружки")
        expectEqual(words(results.within), "Дневник, [Успеваемость], Расписание, Портфолио, Библиотека, Справки")
        expectEqual(words(results.within.filter { !$0.isWideOnly }), "Дневник, [Успеваемость], Расписание")
        expect(results.restOfArea == "/identity/sections#studies" && results.otherSide == nil && !results.isBeyondBar)
        expectEqual(words(results.bar), "Главная, [Дневник], Питание, Финансы")
        expectEqual(words(results.counted), "Объявления, Сообщения")
        expectEqual(results.areas.map(\.title), ["Учёба", "Вход и пропуски", "Питание и деньги", "Кружки", "Общение", "Настройки"])
        let library = try menu(opening(Self.mother), at: "library")
        expectEqual(words(library.within.filter { !$0.isWideOnly }), "Дневник, Успеваемость, [Библиотека]")
        try expectEqual(menu(opening(Self.mother), at: "services").top.filter(\.isCurrent).map(\.key), ["money"])
        let security = try menu(opening(Self.mother), at: "security")
        expect(security.within.map(\.note) == [nil, nil, "карты"] && security.restOfArea == nil && security.isBeyondBar)
        try expect(menu(opening(Self.mother), at: "letters").isOwnCurrent)
    }

    @Test("BY-09: only the first page of a member of staff asks for a running roll call") func rollCall() throws {
        func asks(_ viewer: Viewer, _ sections: [String], at section: String, modules: [String] = []) throws -> Bool {
            var visit: Visit = try opening(viewer, sections: sections, starts: Array(sections.prefix(1)))
            visit.schools = [SchoolRecord(id: .v7(), name: "Школа 1", zone: .moscow, modules: modules, contacts: [])]
            return Frame(for: visit, title: "", section: section).announcesRollCall
        }
        for first in ["gradebook", "till", "portions", "school"] {
            try expect(asks(Self.worker, [first, "timetable"], at: first), "\(first)")
        }
        try expect(asks(Self.mother, ["visitors"], at: "home"))
        try expect(!asks(Self.mother, [], at: "home"))
        try expect(!asks(Self.worker, ["gradebook", "timetable"], at: "timetable"))
        try expect(!asks(Self.worker, ["gate"], at: "gate"))
        try expect(!asks(Self.worker, ["till"], at: "till", modules: ["canteen"]))
    }

    @Test("The search stands on pages at work if the token names it, and never on a family's page or a till") func search() throws {
        func field(_ viewer: Viewer, _ sections: [String], at section: String) throws -> String? {
            try Frame(for: opening(viewer, sections: sections, query: "q=abc"), title: "", section: section).headerSearch?.typed
        }
        let sections: [String] = ["gradebook", "till", "roll-call", "search"]
        try expectEqual(field(Self.worker, sections, at: "gradebook"), "")
        try expectEqual(field(Self.mother, sections, at: "search"), "abc")
        for section in ["till", "roll-call", "diary"] { try expectNil(field(Self.mother, sections, at: section)) }
        try expectNil(field(Self.mother, [], at: "messages"))
        try expectNil(field(Self.worker, ["gradebook"], at: "gradebook"))
    }

    @Test("Up to five sections of work stand without areas, the first page first") func withoutAreas() throws {
        let cook = try menu(
            opening(Self.worker, sections: ["timetable", "menu", "class-meals", "portions", "meals"], starts: ["portions"]), at: "menu")
        expect(words(cook.top) == "Сколько готовить, [Меню], Расписание, Питание класса" && cook.within.isEmpty)
        expect(words(cook.bar) == "Сколько готовить, [Меню], Питание класса" && cook.start == "/canteen/kitchen/portions")
        let lessons = ["gradebook", "timetable", "groups", "reports", "class-services", "roll-call"]
        let teacher = try menu(opening(Self.worker, sections: lessons, starts: ["gradebook"]), at: "gradebook")
        expectEqual(words(teacher.top), "[Журнал], Расписание, Группы, Отчёты, Занятия")
        let both = try menu(opening(Self.worker, sections: lessons + ["class"], starts: ["gradebook", "class"]), at: "groups")
        expect(words(both.top) == "[Уроки], Классы, Здание" && words(both.bar) == "Журнал, Мой класс, Расписание")
    }

    @Test("Whoever has every role finds every section in an area") func everything() throws {
        let sections = Navigation.staff.map(\.section)
        let all = try menu(opening(Self.worker, sections: sections, starts: ["school"]), at: "substitutions")
        expectEqual(
            words(all.top), "Школа, [Уроки], Классы, Столовая, Сегодня, Месяц, Лицевой счёт, Здание, Люди, Управление, Организация питания")
        expectEqual(words(all.bar), "Школа, Уроки, [Замены], Классы")
        // Arrivals are told and decided in one section.
        let withoutLink: Set<String> = ["school", "arrivals", "subsidies", "transfers", "leavers", "movement"]
        expectEqual(Set(sections).subtracting(all.areas.flatMap(\.links).map(\.key)), withoutLink)
    }

    @Test("An accountant has «Сегодня», «Месяц» and «Лицевой счёт» first, and other roles keep «Деньги»") func accountant() throws {
        let shared: [String] = ["timetable", "month", "refunds", "categories", "catalogue"]
        let visit: Visit = try opening(Self.worker, sections: shared + ["desk", "settlement"], starts: ["desk"])
        let statements: Signposts = try menu(visit, at: "statements")
        expectEqual(words(statements.top), "[Сегодня], Месяц, Лицевой счёт, Уроки")
        expectEqual(words(statements.within), "Сегодня, [Выписки], Ошибочные списания")
        expectEqual(words(statements.bar), "[Сегодня], Месяц, Лицевой счёт")
        expectEqual(statements.bar.map(\.address), ["/ledger/desk", "/ledger/month", "/ledger/desk?part=account"])
        try expectEqual(words(menu(visit, at: "month").within), "[Питание за месяц], Взаиморасчёты, Льготное питание, Платные услуги")
        try expectEqual(words(menu(visit, at: "debts").within), "Лицевой счёт, [Счета с долгом], Выплата остатков, Счета сотрудников")
        let head: Signposts = try menu(opening(Self.worker, sections: shared + ["school"], starts: ["school"]), at: "month")
        expectEqual(words(head.top), "Школа, Уроки, [Деньги]")
        expectEqual(words(head.within), "[Питание за месяц], Ошибочные списания, Льготное питание, Платные услуги")
    }

    @Test("Quarantine, bells and the composer stand in the list of all sections, and in no row") func onlyListed() throws {
        let head: Signposts = try menu(opening(Self.worker, sections: ["timetable", "substitutions"]), at: "timetable")
        let lessons: String = "[Расписание], Замены, Карантин и дни дома, Периоды и звонки, Составить расписание"
        expectEqual(head.areas.first.map { words($0.links) }, lessons)
        expectEqual(words(head.top + head.within), "[Расписание], Замены")
        try expectEqual(menu(opening(Self.worker, sections: ["timetable"]), at: "timetable").areas.first?.links.count, 1)
    }

    @Test("The office finds families' applications for alerts in the list of all sections, and in no row") func alertApplications() throws {
        let address: String = "/notifier/applications"
        let office: Signposts = try menu(opening(Self.worker, sections: ["people"]), at: "messages")
        expectEqual(office.areas.flatMap(\.links).filter { $0.address == address }.map(\.title), ["Заявления на информирование"])
        let rows: [[Signposts.Link]] = [office.top, office.within, office.bar, office.counted]
        #expect(!rows.joined().contains { $0.address == address })
        let teacher: Signposts = try menu(opening(Self.worker, sections: ["gradebook"]), at: "messages")
        #expect(!teacher.areas.flatMap(\.links).contains { $0.address == address })
    }

    @Test("Subsidies are a tab of free meals, and stand alone only for who lacks those") func tabs() throws {
        let both: Visit = try opening(Self.worker, sections: ["desk", "categories", "subsidies"], starts: ["desk"])
        expectEqual(words(try menu(both, at: "subsidies").top), "Сегодня, [Месяц], Лицевой счёт")
        try expectEqual(menu(both, at: "subsidies").areas.first { $0.key == "monthly" }.map { words($0.links) }, "[Льготное питание]")
        expectEqual(both.tabs(around: "subsidies")?.links.map(\.title), ["Категории", "Дотации"])
        expectEqual(both.tabs(around: "categories")?.links.map(\.isCurrent), [true, false])
        let alone: Visit = try opening(Self.worker, sections: ["desk", "subsidies"], starts: ["desk"])
        try expectEqual(menu(alone, at: "subsidies").areas.first { $0.key == "monthly" }.map { words($0.links) }, "[Дотации]")
        expectNil(alone.tabs(around: "subsidies"))
    }

    @Test("A parent who works here sees the menu of the page, and on a page of both the one that she was on") func twoSides() throws {
        func side(_ section: String, about subject: Subject = .oneself, cookie: String = "") throws -> Signposts.Side {
            try menu(opening(Self.mother, sections: ["gradebook", "timetable"], about: subject, cookie: cookie), at: section).side
        }
        try expect(side("gradebook", cookie: "__Host-menu=family") == .work && side("diary", cookie: "__Host-menu=work") == .family)
        try expect(side("messages") == .work && side("messages", cookie: "__Host-menu=family") == .family)
        try expect(side("diary", about: .child(.v7())) == .work && side("meals", about: .child(Self.egor)) == .family)
        let visit = try opening(Self.mother, sections: ["gradebook"])
        try expect(!visit.isAtWork && opening(Self.mother, sections: ["gradebook"], cookie: "__Host-menu=work").isAtWork)
        try expect(
            menu(visit, at: "gradebook").otherSide?.address == "/" && menu(visit, at: "home").otherSide?.address == "/journal/gradebook"
        )
        expectEqual(Frame(for: visit, title: "", section: "home").shortName, "Вера Николаевна")
        expectEqual(Frame(for: visit, title: "", section: "gradebook").shortName, "В.\u{a0}Н.\u{a0}Сомова")
    }

    @Test("The header calls a pupil by given name and surname") func pupilsName() throws {
        for (name, short) in [("Сомов Егор Ильич", "Егор Сомов"), ("Ли Мин", "Ли Мин")] {
            let pupil = Viewer(personID: Self.egor, sessionID: .v7(), rightsNumber: 1, name: name, isPupil: true)
            try expectEqual(Frame(for: opening(pupil), title: "", section: "diary").shortName, short)
        }
    }

    @Test("The chosen child is one's own: the address names it, else the cookie") func chosenChild() throws {
        let cookie = "__Host-child=\(Self.egor.text)"
        try expect(opening(Self.mother).chosenChild == nil)
        try expectEqual(opening(Self.mother, cookie: cookie).chosenChild, Self.egor)
        try expectEqual(opening(Self.mother, query: "child=\(Self.masha.text)", cookie: cookie).chosenChild, Self.masha)
        try expectEqual(opening(Self.mother, about: .child(Self.masha), cookie: cookie).chosenChild, Self.masha)
        for stranger in [UUID.v7().text, "x", ""] {
            try expect(opening(Self.mother, cookie: "__Host-child=\(stranger)").chosenChild == nil)
        }
    }

    @Test("Links name the child, unless the section may be closed for that child") func linksOfChild() throws {
        func diary(_ visit: Visit, partlyClosed: [String] = ["money"], shown: UUID? = nil) -> String? {
            var visit: Visit = visit
            visit.partlyClosed = partlyClosed
            return Frame(for: visit, title: "", section: "home", shownChild: shown).menu?.bar.first { $0.key == "diary" }?.address
        }
        let ofMasha: String = "/journal/children/\(Self.masha.text)/diary"
        let chosen: Visit = try opening(Self.mother, cookie: "__Host-child=\(Self.egor.text)")
        let pupil: Viewer = Viewer(personID: Self.masha, sessionID: .v7(), rightsNumber: 1, name: "", isPupil: true)
        expectEqual(diary(chosen), "/journal/children/\(Self.egor.text)/diary")
        expectEqual(diary(chosen, shown: Self.masha), ofMasha)
        try expectEqual(diary(opening(Self.mother), shown: .v7()), ofMasha)
        try expectEqual(diary(opening(pupil)), ofMasha)
        expectEqual(diary(chosen, partlyClosed: ["diary"]), "/journal/diary")
        var ofBothKinds: Visit = chosen
        ofBothKinds.ties = SchoolTies(ofFamily: [], workplaces: [], childrenWithoutMarks: [Self.egor])
        expectEqual(diary(ofBothKinds), ofMasha)
    }

    @Test("Only a page that a person opens about his own child changes the choice") func keeping() throws {
        func kept(_ visit: Visit) -> [String] {
            Answer.page(StatePage.notFound(visit)).keepingChoices(of: visit).fields[values: .setCookie]
        }
        let cookie = "__Host-child=\(Self.egor.text)"
        try expectEqual(kept(opening(Self.mother, about: .child(Self.egor))), ["\(cookie); Path=/; Secure; HttpOnly; SameSite=Lax"])
        try expectEqual(kept(opening(Self.mother, about: .child(Self.egor), cookie: cookie)), [])
        try expectEqual(kept(opening(Self.mother, about: .child(Self.egor), accept: "text/html")), [])
        try expectEqual(kept(opening(Self.mother, about: .child(.v7()))), [])
        try expectEqual(
            kept(opening(Self.mother, sections: ["gradebook"], cookie: "__Host-menu=x")).map { $0.prefix(16) }, ["__Host-menu=work"])
    }
}
