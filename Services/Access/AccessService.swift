import ArgumentParser
import Configuration
import Directory
import Events
import Foundation
import Kernel
import Lists
import Messaging
import Postgres
import RabbitMQ
import Service
import ServiceLifecycle
import Web

/// Gates, cards and books: who has which card, who passed when, who is inside, who has which book of the library.
///
/// Hears what hardware says on `school.edge`, and of people from Identity; serves «Attendance» to families, the guard's desk, the
/// devices' page to operators, and the counter to librarians.
@main struct AccessService: SchoolService {
    static let name = "access"
    static let bundle = Bundle.module

    private static let owedReplies = ModeReplies.Owed()
    private static let questionsHeard = AnswerQuestions.Watch()

    static let settings = SweepGateRecords.settings + DeviceAddresses.settings + BridgeOptions.settings
        + [SweepEarlyLeave.term.setting, SweepRollCalls.term.setting]

    static let borrowedMigrations = [ListTables.migrations]

    static let expiringQueues = [AnswerQuestions.queue]

    static func main() async { await run() }

    static func hearings(_ parts: Parts) -> [Hearing] {
        let report = ReadingReport(logger: parts.logger)
        return [
            DirectoryParts.hearing(
                queue: "access.directory", groups: true,
                placed: { try WhenPupilsLeave.react($0.pupils, in: $1, outbox: $2) },
                daysChanged: { try WhenSchoolDaysChange.react($0, at: Date(), in: $1, outbox: $2) }),
            WhenPupilIsTransferred.hearing, WhatIsKept.hearing, WhenHoursChange.hearing, WhenYearChanges.hearing,
            WhenPickupsChange.hearing, WhenPresenceIsReported.hearing, WhenTopicIsWrong.hearing,
            Hearing(
                queue: "access.people",
                [
                    .batch(PersonChanged.self) { people, tx, outbox in
                        // Applied here too: this queue may be ahead of the directory's.
                        try Directory.apply(people.map { Told($0.event, epoch: $0.epoch) }, in: tx)
                        let listed = people.flatMap { $0.event.listNumbers ?? [] }.map(\.number)
                        try ImportCards.applyWaiting(for: listed + people.compactMap(\.event.rosterNumber), in: tx, outbox: outbox)
                    }
                ]),
            WhenStatusArrives.hearing(replies: owedReplies),
            ReadingQueue.hearing(report: report),
        ]
    }

    static let furtherTopology = GateTopology.share

    static func routes(_ parts: Parts) -> RouteBook {
        warning(.gateGuard, in: AccessRoutes(parts: parts, broker: brokerPlace(parts), users: brokerUsers(parts)).book, parts)
    }

    static let republications: [Republication] = [
        .of(CardChanged.self, revision: 3) { page, tx in try Card.page(page, in: tx) },
        .of(DeviceChanged.self) { page, tx in try Device.page(page, in: tx).map(\.changed) },
        .of(SilenceChanged.self, revision: 2, Silence.page),
        .of(LoanChanged.self) { page, tx in try Loan.page(page, in: tx).map(\.changed) },
        .of(PassageChanged.self, Passage.changed),
        .of(VisitChanged.self, Visitor.visits),
    ]

    static func afterLosing(_ period: DateInterval, in transaction: borrowing Transaction, outbox: Outbox) throws {
        try DueLists.startAnew(in: transaction)
        try StoredMemory.forgetAll(in: transaction)
    }

    static func work(_ parts: Parts) -> [any ServiceLifecycle.Service] {
        let context = JobContext(parts)
        var work: [any ServiceLifecycle.Service] = [
            ListenForChanges(GateNews.passagesHeard, parts.database), DeleteOldLists(context: context),
            AnswerQuestions(parts: parts, watch: questionsHeard), SendGateModes(parts), SweepEarlyLeave(parts), SweepRollCalls(parts),
            NoticeSilentDevices(context: context), SweepWaitingCards(context: context), NoteUptime(context: context), SendCheckpoints(parts),
            ReviewDeviceMessages(context: context), RemindOfBooks(context: context), EndTemporaryCards(context: context),
            SendLists(context: context, post: GatePost(parts)), ModeReplies(context: context, owed: owedReplies, post: GatePost(parts)),
            EraseVisitors(context: context), SweepGateRecords(parts), MeasureDevices(context: context), EndLeaversCards(context: context),
            RecordWaitingBatches(context: context, report: ReadingReport(logger: parts.logger)),
        ]
        if let users = brokerUsers(parts) { work.append(users) }
        // The last to start is the first to stop: no new calls of controllers.
        return work + [HostedBridge(parts: parts)]
    }

    static func concerns(_ parts: Parts) -> [ReadinessCheck] { [questionsHeard.concern] }

    static let commands: [any AsyncParsableCommand.Type] = [
        RegisterDeviceCommand.self, ImportCardsCommand.self, ImportLogCommand.self, BridgeCommand.self, AsyncAPICommand.self,
    ]

    /// The keeper of device users, where the broker's management is configured.
    static func brokerUsers(_ parts: Parts) -> BrokerUsers? {
        guard let hosts = parts.management else { return nil }
        return BrokerUsers(
            database: parts.database, management: Management(hosts: hosts), broker: brokerPlace(parts),
            edgeExchange: parts.outbox.prefix + "school.edge", logger: parts.logger)
    }

    /// Where at the broker this installation is: the virtual host of its address.
    static func brokerPlace(_ parts: Parts) -> BrokerPlace {
        let address = parts.configuration.string(forKey: "rabbitmq.url", isSecret: true) ?? ""
        // An address that cannot be read has stopped the start.
        let virtualHost = (try? BrokerConfiguration(url: address, name: name))?.virtualHost
        return BrokerPlace(virtualHost: virtualHost ?? "/", prefix: parts.outbox.prefix)
    }
}
