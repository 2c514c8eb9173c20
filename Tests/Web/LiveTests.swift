import Foundation
import Support
import Testing

@testable import Web

@Suite("Live pages") struct LiveTests {
    @Test("between events the stream says that it is still there", .timeLimit(.minutes(5))) func heartbeat() async {
        let (events, source) = AsyncStream<ServerEvent>.makeStream()
        source.yield(ServerEvent("change", "a"))
        let live = LiveStream(events: events, life: .seconds(3600), heartbeat: .milliseconds(20))
        var lines: [String] = []
        for await line in live.lines {
            lines.append(line)
            if lines.filter({ $0 == ": still here\n\n" }).count == 2, lines.contains("event: change\ndata: a\n\n") { break }
        }
        #expect(lines.first == "retry: 2000\n\n")
    }

    @Test("the stream ends with the reader's token, and not before", .timeLimit(.minutes(5))) func life() async {
        let (events, source) = AsyncStream<ServerEvent>.makeStream()
        defer { source.finish() }
        let began = ContinuousClock.now
        for await _ in LiveStream(events: events, life: .milliseconds(100), heartbeat: .seconds(3600)).lines {}
        #expect(ContinuousClock.now - began >= .milliseconds(100))
    }

    @Test("a reader who has lost his session or rights gets no more data, and his page is told to load again") func refused() async {
        let (events, source) = AsyncStream<ServerEvent>.makeStream()
        defer { source.finish() }
        source.yield(ServerEvent("change", "secret"))
        var lines: [String] = []
        for await line in LiveStream(events: events, life: .seconds(60), heartbeat: .seconds(60), isAllowed: { false }).lines {
            lines.append(line)
        }
        expectEqual(lines, ["retry: 2000\n\n", "event: change\ndata: \n\n"])
    }

    @Test("a reader who leaves is forgotten: the events' source hears of it", .timeLimit(.minutes(1))) func leaves() async throws {
        let (events, source) = AsyncStream<ServerEvent>.makeStream()
        let (ended, end) = AsyncStream<Bool>.makeStream()
        source.onTermination = { _ in end.yield(true) }
        let reader = Task {
            for await _ in LiveStream(events: events, life: .seconds(60), heartbeat: .seconds(60)).lines {}
        }
        source.yield(ServerEvent("change", "a"))
        reader.cancel()
        var iterator = ended.makeAsyncIterator()
        await expectEqual(iterator.next(), true)
    }

    @Test("a stream that is dropped unsent gives its place back") func dropped() {
        let limit: LiveStreamLimit = LiveStreamLimit(maximum: 1)
        var live: LiveStream? = LiveStream(events: AsyncStream { $0.finish() }, life: .zero, heartbeat: .zero)
        live?.place = limit.admit(canPoll: true)
        withExtendedLifetime(live) { expectNil(limit.admit(canPoll: true)) }
        live = nil
        expect(limit.admit(canPoll: true) != nil)
    }

    @Test("a frame holds any text: each of its lines is data, none can begin another event") func frames() {
        for text in ["", "a", "a\nb", "a\r\nb", "a\rb", "\n", "event: x\n\ndata: y"] {
            let frame = ServerEvent("change", text).frame
            #expect(frame.hasPrefix("event: change\n") && frame.hasSuffix("\n\n"))
            let body = frame.dropFirst("event: change\n".count).dropLast(2)
            #expect(body.split(separator: "\n", omittingEmptySubsequences: false).allSatisfy { $0.hasPrefix("data: ") }, "\(text)")
        }
    }
}
