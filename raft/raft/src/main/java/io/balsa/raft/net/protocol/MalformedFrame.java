package io.balsa.raft.net.protocol;

/// A frame is invalid. Its stream is closed, and none of its messages is delivered.
public final class MalformedFrame extends Exception {
    private static final long serialVersionUID = 1;

    private final String why;

    public MalformedFrame(String why) {
        super(why);
        this.why = why;
    }

    public MalformedFrame(String what, Throwable cause) {
        super(what + ": " + cause.getMessage(), cause);
        this.why = what + ": " + cause.getMessage();
    }

    public String why() {
        return why;
    }

    public static void require(boolean condition, String rule) throws MalformedFrame {
        if (!condition) {
            throw new MalformedFrame("protocol violation, expected: " + rule);
        }
    }
}
