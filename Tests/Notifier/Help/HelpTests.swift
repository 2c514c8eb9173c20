import Events
import Foundation
import HTTPTypes
import Hummingbird
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("Help", .database(NotifierService.migrations)) struct HelpTests {
    @Test("SE-23, ID-35: everybody is told of what he can do, and a pupil neither of money nor of remarks") func subjects() async throws {
        let school = TalkingSchool(seed: 23)
        try await school.story { browsers in
            var mother = ""
            var pupil = ""
            for part in HelpPage.Part.allCases {
                mother += try await browsers.of(school.mother(0)).get(part.address).body
                pupil += try await browsers.of(school.pupil(0)).get(part.address).body
            }
            for words in ["Как пополнить счёт", "top-up.mp4", "Видит ли ребёнок"] {
                #expect(mother.contains(words) && !pupil.contains(words), "\(words)")
            }
            #expect(pupil.contains("Как пройти тест") && !mother.contains("Как пройти тест"))
            #expect(!pupil.contains("замечани") && !mother.contains("Как заполнить урок"))
        }
    }

    @Test("SE-23: the instructions link to the guides to the reader's own work") func guidesOfAReader() async throws {
        let school = TalkingSchool(seed: 25)
        try await school.story { browsers in
            let readers: [(browser: Browser, guides: [Guide])] = [
                (try await browsers.of(school.mother(0)), []),
                (try await browsers.of(school.person(.gateGuard), sections: ["gate", "roll-call"]), [.rollCall]),
                (try await browsers.of(school.person(.secretary), sections: ["people", "orders"]), [.orders, .moves, .messages]),
                (
                    try await browsers.of(school.person(.deputyHead), sections: ["substitutions"]),
                    [.timetable, .afternoonGroups, .extendedDay, .daysAtHome, .ownCurricula, .moves]
                ),
                (
                    try await browsers.of(school.person(.accountant), sections: ["month", "certificate-money"]),
                    [.mealMonth, .certificates]
                ),
                (
                    try await browsers.of(school.person(.director), sections: ["periods", "year-change"]),
                    [.yearChange, .archive]
                ),
            ]
            for reader in readers {
                let page = try await reader.browser.get("/notifier/help").body
                expectEqual(Guide.allCases.filter { page.contains("href=\"\($0.address)\"") }, reader.guides)
                expectEqual(page.contains("Подробные руководства"), !reader.guides.isEmpty)
            }
        }
    }

    @Test("SE-23: a partner has an instruction for his first page, and is offered no videos") func partners() async throws {
        let school = TalkingSchool(seed: 28)
        try await school.story { browsers in
            try await TestDatabase.current.database.execute("update directory_school set is_municipality = true")
            let videos: String = HelpPage.Part.videos.address
            let topics: [String: String] = [
                "department": "что сегодня в школах", "caterer": "сколько готовить", "caterer-statements": "зачислить платежи родителей",
            ]
            for (section, words) in topics {
                let reader: Browser = try await browsers.of(school.person(.accountant), sections: [section])
                let page: String = try await reader.get("/notifier/help").body
                expect(page.contains(words) && !page.contains(videos), "\(section)")
                try await expectEqual(reader.get(videos).status, .seeOther)
            }
        }
    }

    @Test("BS-2: the help of a school without marks mentions neither marks nor homework") func withoutMarks() async throws {
        let school = TalkingSchool(seed: 27)
        try await school.story { browsers in
            try await TestDatabase.current.database.execute("update directory_school set modules = '{management,canteen,no-gradebook}'")
            let work: [String] = ["gradebook", "periods", "substitutions", "orders", "year-change", "staff"]
            let head: Browser = try await browsers.of(school.person(.director), sections: work)
            let instructions: String = try await head.get("/notifier/help").body
            let linked: [Guide] = Guide.allCases.filter { instructions.contains("href=\"\($0.address)\"") }
            expect(linked.contains(.families) && linked.contains(.movingIn) && !linked.contains(where: \.isAboutMarks))
            try await expectEqual(head.get(Guide.gradebook.address).status, .seeOther)
            let parts: [String] = HelpPage.Part.allCases.map(\.address)
            let readers: [(browser: Browser, addresses: [String])] = [
                (head, parts + linked.map(\.address)), (try await browsers.of(school.mother(0)), parts),
                (try await browsers.of(school.pupil(0)), parts),
            ]
            for reader in readers {
                for address in reader.addresses {
                    let page: String = try await reader.browser.get(address).body.lowercased()
                    for word in ["оценк", "оценок", "домашнее задание", "домашние задания"] {
                        expect(!page.contains(word), "\(address): \(word)")
                    }
                }
            }
        }
    }

    @Test("SE-23: each guide has its own words, in Russian and in English") func guidesInBothLanguages() async throws {
        let topics: [Guide: [String: String]] = [
            .handingIn: ["ru": "Как проверить работы класса", "en": "Going through a class"],
            .yearChange: ["ru": "Девять шагов", "en": "The nine steps"],
            .orders: ["ru": "Как отменить приказ или строку", "en": "Cancelling an order or a line"],
            .mealMonth: ["ru": "Что находит проверка", "en": "What the check finds"],
            .certificates: ["ru": "Как оплачивается договор", "en": "How a contract is paid"],
            .timetable: ["ru": "От черновика к расписанию", "en": "From a draft to the timetable"],
            .archive: ["ru": "Исправления и редакции", "en": "Corrections and editions"],
            .rollCall: ["ru": "Как подготовить телефон", "en": "Prepare each telephone"],
            .gradebook: ["ru": "Как вводить оценки с клавиатуры", "en": "Marks from the keyboard"],
            .afternoonGroups: ["ru": "Какой вид группы выбрать", "en": "Which kind of group to choose"],
            .extendedDay: ["ru": "Как отпустить ребёнка", "en": "Letting a child go"],
            .daysAtHome: ["ru": "Как объявить карантин", "en": "Declaring a quarantine"],
            .ownCurricula: ["ru": "Четыре способа изучать предмет", "en": "Four ways to take a subject"],
            .moves: ["ru": "Учитель заболел или увольняется", "en": "A teacher is absent or leaves"],
            .families: ["ru": "Что семья видит о домашнем задании", "en": "What families read about homework"],
            .messages: ["ru": "Почему нет поля для ответа", "en": "Why there is no field for a reply"],
            .movingIn: ["ru": "Остатки от прежнего оператора", "en": "Balances from the former operator"],
            .department: ["ru": "Что видит управление", "en": "What the department sees"],
            .caterer: ["ru": "Как школа допускает организатора", "en": "How a school admits a caterer"],
        ]
        try await TalkingSchool(seed: 26).story { browsers in
            for guide in Guide.allCases {
                for language in ["ru", "en"] {
                    let answer = try await browsers.client.execute(
                        uri: guide.address, method: .get, headers: [.accept: "text/html", .acceptLanguage: language])
                    let page = String(buffer: answer.body)
                    let found = topics.filter { page.contains($0.value[language, default: "no such language"]) }
                    expectEqual(Array(found.keys), [guide], "\(guide.address) in \(language)")
                }
            }
        }
    }

    @Test("SE-23: a video is sent in pieces to anybody, and nothing that lies beside the videos") func videos() async throws {
        try await TalkingSchool(seed: 24).story { browsers in
            let piece = try await browsers.client.execute(
                uri: "/notifier/help/videos/password.mp4", method: .get, headers: [.range: "bytes=4-7"])
            expect(piece.status == .partialContent && piece.headers[.contentType] == "video/mp4")
            expectEqual(String(buffer: piece.body), "ftyp")
            for name in ["none.mp4", "..%2Fshow.mustache", "..%2Fvideos%2Fpassword.mp4"] {
                let answer = try await browsers.client.execute(uri: "/notifier/help/videos/\(name)", method: .get, headers: [:])
                expectEqual(answer.status, .notFound, "\(name)")
            }
        }
    }
}
