import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Web

/// Every address of Notifier and who may use it.
struct NotifierRoutes {
    let parts: Parts

    var book: RouteBook {
        let database = parts.database
        let pages = parts.pages
        let (push, gateway) = (PushService(parts.configuration), Gateway(parts.configuration))
        let offered = OfferedChannels(push, gateway)
        let (letters, unsubscribing) = (LetterForm(database: database, channels: offered.all), Unsubscribing(database: database))
        let outbox: Outbox = parts.outbox
        let isMailOff: Bool = MailSettings(parts.configuration) == nil
        let sendsTexts: Bool = offered.all.contains(.gateway)
        var book = RouteBook(service: "/notifier", logFile: { try outbox.publish($0, in: $1) })
        book.installedStart(at: "/notifier/installed", leadingTo: "/")
        book.start("/notifier/home", .seeHome, inputs: HomePage.askedDay) {
            try await HomePage(for: $0, database, pages.catalogue, sendsMail: !isMailOff, sendsTexts: sendsTexts)
        }
        // Home in the menu of leavers' parents. The start sends a refused reader to his menu, so it cannot stand there.
        book.page("/notifier/children", .seeHome, about: .oneself, inputs: HomePage.askedDay) {
            try await HomePage(for: $0, database, pages.catalogue, sendsMail: !isMailOff, sendsTexts: sendsTexts)
        }
        book.page("/notifier/waiting", .readMessages, about: .oneself) {
            try await WaitingPage(for: $0, database, pages.catalogue, sendsTexts: sendsTexts)
        }
        book.page("/notifier/family-changes", .seeHome, about: .oneself) { try await FamilyChangesPage(for: $0, database, pages.catalogue) }
        // The other parent opens this page after an anonymous answer, and its size depends on the child's name.
        book.omitFromLog(pathsContaining: FamilyChanges.address)
        book.page("/notifier/children/{child}/day", .seeFeed, about: .child(parameter: "child"), inputs: HomePage.askedDay) {
            try await KidPage(for: $0, database, pages.catalogue)
        }
        book.live("/notifier/live", .seeHome, about: .oneself, inputs: LivePage.Shown()) {
            try await LivePage(database: database, pages: pages).events(ofFamily: $0)
        }
        book.live("/notifier/children/{child}/live", .seeFeed, about: .child(parameter: "child")) { visit in
            let child = try visit.uuid("child")
            return LivePage(database: database, pages: pages).events(of: child, for: visit)
        }
        book.poll(insteadOf: "/notifier/live") { try await LivePage(database: database, pages: pages).poll(ofFamily: $0) }
        book.poll(insteadOf: "/notifier/children/{child}/live") {
            try await LivePage(database: database, pages: pages).poll(of: $0.uuid("child"), for: $0)
        }
        book.page("/notifier/decisions", .seeSchoolToday, about: .anySchool) { try await DecisionsPage(for: $0, database, pages.catalogue) }
        book.page("/notifier/decisions/lines", .seeSchoolToday, about: .anySchool, inputs: DecisionLines.room) {
            try await DecisionLines(for: $0, database, pages.catalogue)
        }
        book.page("/notifier/arrivals", .seeArrivals, about: .anySchool) { try await ArrivalsPage(for: $0, database, pages.catalogue) }
        book.page("/notifier/schools/{school}/year-change/line", .changeYear, about: .school(parameter: "school")) {
            try await YearChangeLine(for: $0, database)
        }
        let first: Input<Bool> = FirstQuestions.isAsked
        book.page("/notifier/letters", .chooseAlerts, about: .oneself, inputs: Input<Bool>.saved.and(first, FirstQuestions.returnPath)) {
            var page: LettersPage = try await LettersPage(for: $0, database, askingBy: $0.isAsked(first) ? offered.all : nil)
            page.isMailOff = isMailOff
            return page
        }
        book.post("/notifier/letters", .chooseAlerts, about: .oneself, inputs: LetterForm.described) { try await letters.choose($0) }
        book.page("/notifier/letters/next", .chooseAlerts, about: .oneself, inputs: LetterPage.query) {
            try await LetterPage(nextFor: $0, database, pages.catalogue)
        }
        book.page("/notifier/letters/{letter}", .chooseAlerts, about: .oneself) { try await LetterPage(sentTo: $0, database) }
        book.kiosk("/notifier/kiosk") { try await KioskNewsPage(for: $0, $1, database, pages.catalogue) }
        let again = WriteAgain(database: database)
        book.post("/notifier/letters/again", .chooseAlerts, about: .oneself) { try await again.own($0) }
        book.page("/notifier/fates", .managePeople, about: .anySchool, inputs: LetterFatesPage.query) {
            try await LetterFatesPage(for: $0, database)
        }
        book.post("/notifier/fates/again", .managePeople, about: .anySchool, inputs: WriteAgain.inputs) { try await again.many($0) }
        book.post("/notifier/fates/{person}/again", .managePeople, about: .anySchool) { try await again.somebodys($0) }
        let copies = SendCopies(parts)
        let trips = WriteTrip(parts)
        AnnouncementRoutes(database: database, catalogue: pages.catalogue, copies: copies) { id, now, tx in
            try Evening.refuseIfOver(id, at: now, in: tx)
            try trips.cancel(id, at: now, in: tx)
            if try Poll.one(id, in: tx) != nil { try HoldPoll.end(id, at: now, in: tx) }
        }.add(to: &book)
        TripRoutes(writing: trips).add(to: &book)
        EveningRoutes(database: database, outbox: outbox, copies: copies).add(to: &book)
        NewsRoutes(database: database).add(to: &book)
        PollRoutes(database: database, catalogue: pages.catalogue, copies: copies).add(to: &book)
        SchoolRoutes.add(to: &book, database, pages.catalogue)
        HelpRoutes.add(to: &book)
        MessageRoutes(database: database, copies: copies).add(to: &book)
        AppealRoutes(database: database, copies: copies).add(to: &book)
        ApplicationRoutes(database: database, offered: offered).add(to: &book)
        let (choosing, devices) = (ChooseAlerts(database: database, channels: offered.all), ChooseDevices(database: database, push: push))
        book.page("/notifier/subscription", .readMessages, about: .oneself, inputs: SubscriptionPage.saved) {
            try await SubscriptionPage(for: $0, database, offered)
        }
        book.post("/notifier/subscription", .readMessages, about: .oneself, inputs: ChooseAlerts.inputs) { try await choosing.choose($0) }
        book.post("/notifier/subscription/preset", .readMessages, about: .oneself, inputs: ChooseAlerts.preset) {
            try await choosing.choosePreset($0)
        }
        let numbers: ConfirmPhone = ConfirmPhone(database: database, catalogue: pages.catalogue, offered: offered)
        book.form(
            "/notifier/subscription/code", .readMessages, about: .oneself,
            again: { try await SubscriptionPage(for: $0, database, offered, errors: $1) }, { try await numbers.request($0) })
        book.form(
            "/notifier/subscription/number", .readMessages, about: .oneself, inputs: ConfirmPhone.code,
            again: { try await SubscriptionPage(for: $0, database, offered, errors: $1) }, { try await numbers.enter($0) })
        book.post("/notifier/subscription/sms", .readMessages, about: .oneself) { try await numbers.chooseUrgent($0) }
        CopiesOfMessages.add(to: &book, database, pages)
        book.post("/notifier/devices", .readMessages, about: .oneself, inputs: ChooseDevices.inputs) { try await devices.add($0) }
        book.post("/notifier/devices/renewal", .readMessages, about: .oneself, inputs: ChooseDevices.renewalInputs) {
            try await devices.renew($0)
        }
        book.post("/notifier/devices/{device}/end", .readMessages, about: .oneself) { try await devices.end($0) }
        book.get("/notifier/unread", .readMessages, about: .oneself) { .json(try await UnreadCounts(for: $0, database)) }
        book.open(.get, "/notifier/unsubscribe/{token}") { .page(try await unsubscribing.ask($0)) }
        book.open(.post, "/notifier/unsubscribe/{token}") { .page(try await unsubscribing.unsubscribe($0)) }
        book.open(.get, "/notifier/unsubscribe/{token}/{kind}") { .page(try await unsubscribing.ask($0)) }
        book.open(.post, "/notifier/unsubscribe/{token}/{kind}") { .page(try await unsubscribing.unsubscribeFromKind($0)) }
        book.kept(WhatIsKept.book, of: "notifier", in: parts.database)
        NotifierService.protections.add(to: &book, parts.database, parts.outbox)
        book.parts()
        return book
    }
}
